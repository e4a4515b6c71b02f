package org.actornas.cluster.security;

import static org.assertj.core.api.Assertions.assertThat;

import akka.event.Logging;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.work.Lease.LeaseId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Sends invalid data to a node, which must drop and log it without losing other messages. TLS is
 * off, because it would not stop a node with a valid certificate from sending such data.
 */
class InvalidMessagesTest {
  private static final int PATIENCE_MILLIS = 20_000;
  private static final int ORDINARY_STREAM = 2;
  private static final byte[] SOME = "0123456789".getBytes(StandardCharsets.US_ASCII);

  private static final Pattern UNREADABLE =
      Pattern.compile("Failed to deserialize message from .*", Pattern.DOTALL);

  private static final Config NODE =
      ConfigFactory.parseString(
              """
              akka.actor.provider = remote
              akka.loglevel = INFO
              """)
          .withFallback(ConfigFactory.parseResourcesAnySyntax("cluster-akka"));

  private static final Config NODE_OF_OTHER_VERSION =
      ConfigFactory.parseString(
              "akka.actor.serializers.actornas = \"%s\"".formatted(OtherVersion.class.getName()))
          .withFallback(NODE);

  @RegisterExtension final RemoteNodes nodes = new RemoteNodes();

  @Test
  void a_message_larger_than_a_frame_is_not_sent_and_logged_by_its_sender() {
    RemoteNode core = nodes.start(NODE);
    RemoteNode worker = nodes.start(NODE);
    int frame =
        worker
            .system()
            .settings()
            .config()
            .getBytes("akka.remote.artery.advanced.maximum-frame-size")
            .intValue();

    worker.ask(core);
    core.expectAnswerFrom(worker);
    worker.send(core, failed("x".repeat(frame)));
    worker.awaitLogged(Pattern.compile("Failed to serialize oversized message.*WorkFailed.*"));

    assertStillConnected(worker, core);
  }

  @Test
  void a_message_with_an_unknown_manifest_is_dropped_and_logged() {
    RemoteNode core = nodes.start(NODE);
    RemoteNode stranger = nodes.start(NODE_OF_OTHER_VERSION);

    stranger.send(core, new ControllerProtocol.StopSearch("unknown manifest"));
    assertThat(core.awaitLogged(UNREADABLE))
        .isInstanceOfSatisfying(
            Logging.Error.class,
            error -> assertThat(error.cause()).hasMessage("unknown manifest '??'"));

    assertStillConnected(stranger, core);
  }

  @Test
  void a_message_with_wrong_bytes_is_dropped_and_logged() {
    RemoteNode core = nodes.start(NODE);
    RemoteNode stranger = nodes.start(NODE_OF_OTHER_VERSION);

    stranger.send(core, failed("wrong bytes"));
    assertThat(core.awaitLogged(UNREADABLE))
        .isInstanceOfSatisfying(
            Logging.Error.class,
            error ->
                assertThat(error.cause()).hasMessageStartingWith("11 bytes are not a WorkFailed"));

    assertStillConnected(stranger, core);
  }

  @Test
  void a_client_with_another_protocol_is_disconnected() throws Exception {
    RemoteNode core = nodes.start(NODE);
    RemoteNode worker = nodes.start(NODE);

    try (Socket socket = socketTo(core)) {
      socket.getOutputStream().write("GET / HTTP/1.1\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
      assertClosed(socket);
    }

    assertStillConnected(worker, core);
  }

  @Test
  void an_incomplete_frame_is_dropped() throws Exception {
    RemoteNode core = nodes.start(NODE);
    RemoteNode worker = nodes.start(NODE);

    try (Socket socket = socketTo(core)) {
      socket.getOutputStream().write(connection(100));
      socket.shutdownOutput();
      assertClosed(socket);
    }

    assertStillConnected(worker, core);
  }

  @Test
  void the_announced_length_of_a_frame_allocates_no_memory() throws Exception {
    RemoteNode core = nodes.start(NODE);
    RemoteNode worker = nodes.start(NODE);

    try (Socket socket = socketTo(core)) {
      socket.getOutputStream().write(connection(1 << 30));
      assertStillConnected(worker, core);
      socket.shutdownOutput();
      assertClosed(socket);
    }

    assertStillConnected(worker, core);
  }

  @Test
  void a_frame_with_random_bytes_is_dropped_and_logged() throws Exception {
    RemoteNode core = nodes.start(NODE);
    RemoteNode worker = nodes.start(NODE);

    try (Socket socket = socketTo(core)) {
      socket.getOutputStream().write(connection(SOME.length));

      core.awaitLogged(Pattern.compile("Dropping message due to unexpected error"));
      assertStillConnected(worker, core);
    }
  }

  private static ControllerProtocol.WorkFailed failed(String reason) {
    return new ControllerProtocol.WorkFailed(new LeaseId(1, 1, 1), "worker-1", reason, false);
  }

  private static void assertStillConnected(RemoteNode worker, RemoteNode core) {
    worker.ask(core);
    core.expectAnswerFrom(worker);
    worker.expectAnswer();
  }

  private static Socket socketTo(RemoteNode node) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.port());
    socket.setSoTimeout(PATIENCE_MILLIS);
    return socket;
  }

  /** The header of a node's connection and the start of a frame. */
  private static byte[] connection(int announced) {
    return ByteBuffer.allocate(9 + SOME.length)
        .order(ByteOrder.LITTLE_ENDIAN)
        .put("AKKA".getBytes(StandardCharsets.US_ASCII))
        .put((byte) ORDINARY_STREAM)
        .putInt(announced)
        .put(SOME)
        .array();
  }

  /** Waits until the other side closes the connection. */
  private static void assertClosed(Socket socket) throws IOException {
    try {
      assertThat(socket.getInputStream().read()).as("the end").isNegative();
    } catch (SocketException reset) {
      // the other side closed before it had read everything
    }
  }
}
