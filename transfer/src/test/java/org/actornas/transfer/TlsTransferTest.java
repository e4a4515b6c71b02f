package org.actornas.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WeightsProtocol.Answer;
import org.actornas.protocol.WeightsProtocol.Pull;
import org.actornas.protocol.WeightsProtocol.Push;
import org.actornas.protocol.weights.WeightsAddress;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests transfers over TLS. The test acts as the store. */
class TlsTransferTest {
  private static final Duration PATIENCE = Duration.ofSeconds(20);
  private static final int FLOATS = 300_000;
  private static final ActorTestKit KIT = ActorTestKit.create();

  @TempDir private static Path folder;
  private static TransferCertificates cluster;
  private static TransferCertificates strangers;

  private final TestProbe<WeightsProtocol> store = KIT.createTestProbe();
  private final TestProbe<Answer> worker = KIT.createTestProbe();
  private WeightsServer server;

  @BeforeAll
  static void makeCertificates() throws Exception {
    cluster = TransferCertificates.create(folder.resolve("cluster.p12"));
    strangers = TransferCertificates.create(folder.resolve("strangers.p12"));
  }

  @BeforeEach
  void listen() throws Exception {
    SSLContext right = cluster.trusting(cluster);
    WeightsAddress any = new WeightsAddress("localhost", 0, Loopback.KEY);
    server =
        WeightsServer.listen(
            KIT.system(), store.ref(), any, settings(() -> right), () -> Loopback.NO_COPIES);
  }

  @AfterEach
  void close() throws IOException {
    server.close();
  }

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  private static TransferSettings settings(TlsContexts tls) {
    return settings(tls, PATIENCE);
  }

  private static TransferSettings settings(TlsContexts tls, Duration giveUp) {
    return new TransferSettings(
        1 << 26, 1 << 26, PATIENCE, giveUp, Duration.ofMillis(1), Optional.of(tls));
  }

  private FrameChannel connect(Optional<TlsContexts> tls) throws IOException {
    return new FrameChannel(Connection.open(server.address(), PATIENCE, tls));
  }

  private void assertPushArrivesThrough(TlsContexts tls) {
    KIT.spawn(RemoteStore.create(server.address(), settings(tls), System::nanoTime))
        .tell(SampleWeights.push(1, FLOATS, worker.ref()));
    Push push = store.expectMessageClass(Push.class, PATIENCE);
    push.replyTo().tell(SampleWeights.pushed(1));
    worker.expectMessage(SampleWeights.pushed(1));
  }

  @Test
  void nodes_with_certificates_of_one_authority_exchange_weights() throws Exception {
    SSLContext right = cluster.trusting(cluster);
    assertPushArrivesThrough(() -> right);
  }

  @Test
  void a_request_that_is_given_up_lets_the_next_one_through() throws Exception {
    SSLContext right = cluster.trusting(cluster);
    assertPushArrivesThrough(() -> right); // loads the classes, so that the next handshake is fast
    Duration giveUp = Duration.ofSeconds(2);
    ActorRef<WeightsProtocol> remote =
        KIT.spawn(
            RemoteStore.create(server.address(), settings(() -> right, giveUp), System::nanoTime));
    remote.tell(SampleWeights.pull(1, worker.ref()));
    store.expectMessageClass(Pull.class, PATIENCE);
    worker.expectNoMessage(giveUp);

    remote.tell(SampleWeights.pull(2, worker.ref()));
    Pull next = store.expectMessageClass(Pull.class, PATIENCE);

    assertThat(next.request()).isEqualTo(2);
  }

  @Test
  void a_certificate_replaced_after_a_failure_is_used_for_the_next_connection() throws Exception {
    Iterator<SSLContext> replaced =
        List.of(strangers.trusting(cluster), cluster.trusting(cluster)).iterator();
    assertPushArrivesThrough(replaced::next);
  }

  @Test
  void a_worker_with_a_strangers_certificate_is_rejected() throws Exception {
    SSLContext wrong = strangers.trusting(cluster);

    assertThatThrownBy(() -> connect(Optional.of(() -> wrong)).receiveHead())
        .isInstanceOf(IOException.class);
  }

  @Test
  void a_worker_rejects_a_server_with_a_strangers_certificate() throws Exception {
    SSLContext other = cluster.trusting(strangers);

    assertThatThrownBy(() -> connect(Optional.of(() -> other))).isInstanceOf(SSLException.class);
  }

  @Test
  void a_worker_without_tls_gets_no_answer() throws Exception {
    FrameChannel plain = connect(Optional.empty());

    // the server replies with a TLS alert, which is not a valid frame
    assertThatThrownBy(() -> plain.receiveHead().orElseThrow()).isInstanceOf(Exception.class);
  }
}
