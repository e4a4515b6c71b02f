package org.actornas.transfer;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WeightsProtocol.Answer;
import org.actornas.protocol.WeightsProtocol.Pull;
import org.actornas.protocol.WeightsProtocol.Push;
import org.actornas.protocol.weights.WeightsAddress;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The test acts as the store. */
class WeightsServerTest {
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final int MEBIBYTE = 1 << 20;
  private static final ActorTestKit KIT = ActorTestKit.create();

  private final TestProbe<WeightsProtocol> store = KIT.createTestProbe();
  private final TestProbe<Answer> worker = KIT.createTestProbe();
  private final List<WeightsServer> servers = new ArrayList<>();
  private final List<ActorRef<WeightsProtocol>> remotes = new ArrayList<>();

  @AfterEach
  void close() throws IOException {
    remotes.forEach(KIT::stop);
    for (WeightsServer server : servers) {
      server.close();
    }
  }

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  private static TransferSettings settings(long memory, Duration pieceTimeout) {
    return new TransferSettings(
        memory, memory, pieceTimeout, PATIENCE, Duration.ofMillis(1), Optional.empty());
  }

  private WeightsAddress listen(long memory, Duration pieceTimeout) throws IOException {
    return listen(settings(memory, pieceTimeout));
  }

  private WeightsAddress listen(TransferSettings settings) throws IOException {
    WeightsAddress any = new WeightsAddress("localhost", 0, Loopback.KEY);
    WeightsServer server =
        WeightsServer.listen(KIT.system(), store.ref(), any, settings, () -> Loopback.NO_COPIES);
    servers.add(server);
    return server.address();
  }

  private ActorRef<WeightsProtocol> remote(WeightsAddress address) {
    ActorRef<WeightsProtocol> remote =
        KIT.spawn(RemoteStore.create(address, settings(64 * MEBIBYTE, PATIENCE), System::nanoTime));
    remotes.add(remote);
    return remote;
  }

  private void answerPull(int floats) {
    Pull pull = store.expectMessageClass(Pull.class, PATIENCE);
    pull.replyTo().tell(SampleWeights.pulled(pull.request(), floats));
  }

  /** Waits until the server closes a connection. */
  private static void assertCloses(Socket socket) {
    try {
      assertThat(socket.getInputStream().read()).isEqualTo(-1);
    } catch (IOException e) {
      assertThat(e).hasMessageContaining("reset");
    }
  }

  /** Expects end of stream, or a reset if the server closed the connection with unread data. */
  private static void assertEnds(FrameChannel frames) {
    try {
      assertThat(frames.receiveHead()).isEmpty();
    } catch (IOException e) {
      assertThat(e).hasMessageContaining("reset");
    }
  }

  @Test
  void the_store_answers_workers_of_other_nodes() throws IOException {
    ActorRef<WeightsProtocol> remote = remote(listen(64 * MEBIBYTE, PATIENCE));

    remote.tell(SampleWeights.pull(1, worker.ref()));
    Pull pull = store.expectMessageClass(Pull.class);
    Pull sent = SampleWeights.pull(1, pull.replyTo());
    assertThat(pull).isEqualTo(new Pull(1, sent.known(), sent.cursor(), true, sent.replyTo()));
    pull.replyTo().tell(SampleWeights.pulled(1, 3 * MEBIBYTE));
    worker.expectMessage(PATIENCE, SampleWeights.pulled(1, 3 * MEBIBYTE));

    remote.tell(SampleWeights.push(2, 3 * MEBIBYTE, worker.ref()));
    Push push = store.expectMessageClass(Push.class, PATIENCE);
    assertThat(push).isEqualTo(SampleWeights.push(2, 3 * MEBIBYTE, push.replyTo()));
    push.replyTo().tell(SampleWeights.pushed(2));
    worker.expectMessage(SampleWeights.pushed(2));
  }

  @Test
  void connections_with_a_wrong_key_are_closed_and_the_first_one_is_logged() throws IOException {
    WeightsAddress address = listen(MEBIBYTE, PATIENCE);
    WeightsAddress wrong = new WeightsAddress(address.host(), address.port(), "guess");

    LoggingTestKit.warn("transfer-closed")
        .withOccurrences(1)
        .expect(
            KIT.system(),
            () -> {
              for (int attempt = 0; attempt < 3; attempt++) {
                try (FrameChannel frames = Loopback.connect(wrong)) {
                  assertEnds(frames);
                } catch (IOException e) {
                  throw new AssertionError(e);
                }
              }
              return null;
            });
  }

  @Test
  void a_silent_connection_is_closed() throws IOException {
    WeightsAddress address = listen(MEBIBYTE, Duration.ofMillis(50));

    try (Socket silent = new Socket(address.host(), address.port())) {
      assertCloses(silent);
    }
  }

  @Test
  void a_connection_that_sends_single_bytes_is_closed() throws IOException {
    WeightsAddress address = listen(MEBIBYTE, Duration.ofMillis(200));

    try (Connection slow = Connection.open(address, PATIENCE, Optional.empty())) {
      // announces a head with 100,000 bytes of fields
      slow.write(ByteBuffer.allocate(17).put((byte) 1).putLong(1).putInt(100_000).putInt(0).flip());
      assertThatIOException()
          .isThrownBy(
              () -> {
                for (int sent = 0; sent < 2_000; sent++) {
                  slow.write(ByteBuffer.allocate(1));
                  store.expectNoMessage(Duration.ofMillis(10));
                }
              });
    }
  }

  @Test
  void a_connection_of_another_protocol_is_closed() throws IOException {
    WeightsAddress address = listen(MEBIBYTE, PATIENCE);

    try (Socket stranger = new Socket(address.host(), address.port())) {
      stranger
          .getOutputStream()
          .write("GET / HTTP/1.1\r\nHost: localhost\r\n\r\n".getBytes(US_ASCII));
      assertCloses(stranger);
    }
  }

  @Test
  void a_push_larger_than_the_memory_is_rejected_without_closing_the_connection()
      throws IOException {
    ActorRef<WeightsProtocol> remote = remote(listen(MEBIBYTE, PATIENCE));

    remote.tell(SampleWeights.push(1, MEBIBYTE, worker.ref()));
    assertThat(worker.expectMessageClass(WeightsProtocol.Rejected.class).reason())
        .contains("transfer memory of 1048576 bytes");

    remote.tell(SampleWeights.pull(2, worker.ref()));
    answerPull(10);
    worker.expectMessage(SampleWeights.pulled(2, 10));
  }

  @Test
  void pushes_wait_until_there_is_memory_for_them() throws IOException {
    int workers = 16;
    WeightsAddress address = listen(2 * MEBIBYTE, PATIENCE);
    for (int i = 0; i < workers; i++) {
      // each push, including its hidden state, takes just under half of the memory limit
      remote(address).tell(SampleWeights.push(i, 250_000, worker.ref()));
    }

    List<Push> held = new ArrayList<>();
    for (int i = 0; i < workers; i++) {
      held.add(store.expectMessageClass(Push.class, PATIENCE));
      if (held.size() == 2) {
        // Checks that the server has admitted no third push. Such a push would reach the store
        // before this pull, which does not wait for memory.
        ActorRef<WeightsProtocol> puller = remote(address);
        puller.tell(SampleWeights.pull(100, worker.ref()));
        answerPull(1);
        worker.expectMessage(SampleWeights.pulled(100, 1));
        Push first = held.remove(0);
        first.replyTo().tell(SampleWeights.pushed(first.request()));
        worker.expectMessage(SampleWeights.pushed(first.request()));
      }
    }
  }

  @Test
  void a_peer_that_reads_nothing_delays_nobody_and_is_disconnected() throws IOException {
    WeightsAddress address = listen(MEBIBYTE, Duration.ofMillis(200));

    try (FrameChannel suspended = Loopback.connect(address)) {
      suspended.send(MessageFormat.write(SampleWeights.pull(1, worker.ref())));
      answerPull(16 * MEBIBYTE);

      remote(address).tell(SampleWeights.pull(2, worker.ref()));
      answerPull(10);
      worker.expectMessage(SampleWeights.pulled(2, 10));

      assertThatThrownBy(() -> sendFrames(suspended)).isInstanceOf(IOException.class);
    }
  }

  /** Sends until the connection is closed. */
  private void sendFrames(FrameChannel frames) throws IOException {
    while (true) {
      frames.send(MessageFormat.write(SampleWeights.pull(1, worker.ref())));
    }
  }

  @Test
  void the_memory_of_a_push_that_stops_in_the_middle_is_released() throws IOException {
    WeightsAddress address = listen(MEBIBYTE, Duration.ofMillis(100));
    Frame push = MessageFormat.write(SampleWeights.push(1, 250_000, worker.ref()));
    Frame beginning = new Frame(push.head(), push.arrays().subList(0, 1));

    try (FrameChannel suspended = Loopback.connect(address)) {
      suspended.send(beginning);
      remote(address).tell(SampleWeights.push(2, 250_000, worker.ref()));

      Push complete = store.expectMessageClass(Push.class, PATIENCE);
      assertThat(complete.deltas()).hasSize(1);
      // the reply frees memory that the suspended worker's push may be waiting for
      complete.replyTo().tell(SampleWeights.pushed(2));
      assertEnds(suspended);
    }
  }

  @Test
  void closing_ends_connections_with_open_requests() throws IOException {
    WeightsAddress address = listen(MEBIBYTE, PATIENCE);
    try (FrameChannel asking = Loopback.connect(address);
        FrameChannel idle = Loopback.connect(address)) {
      asking.send(MessageFormat.write(SampleWeights.push(1, 10, worker.ref())));
      store.expectMessageClass(Push.class);

      servers.get(0).close();

      assertEnds(asking);
      assertEnds(idle);
      // Linux keeps the port open until the accepting thread has woken up
      store.awaitAssert(
          PATIENCE,
          () -> assertThatIOException().isThrownBy(() -> Loopback.connect(address).close()));
    }
  }

  @Test
  void allowed_messages_that_are_larger_than_the_memory_pass_one_at_a_time() throws IOException {
    WeightsAddress address =
        listen(
            new TransferSettings(1024, MEBIBYTE, PATIENCE, PATIENCE, PATIENCE, Optional.empty()));
    WeightsProtocol.Seed seed =
        new WeightsProtocol.Seed(1, SampleWeights.pulled(1, 1000).changed(), worker.ref());
    remote(address).tell(seed);
    remote(address).tell(seed);

    WeightsProtocol.Seed first = store.expectMessageClass(WeightsProtocol.Seed.class, PATIENCE);
    store.expectNoMessage();
    first.replyTo().tell(new WeightsProtocol.Seeded(1));

    worker.expectMessage(PATIENCE, new WeightsProtocol.Seeded(1));
    store.expectMessageClass(WeightsProtocol.Seed.class, PATIENCE);
  }
}
