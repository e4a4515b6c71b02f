package org.actornas.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WeightsProtocol.Answer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The test acts as the store's node. */
class RemoteStoreTest {
  private static final int MANY = 4 << 20;
  private static final ActorTestKit KIT = ActorTestKit.create();

  private final TestProbe<Answer> worker = KIT.createTestProbe();
  private Loopback node;

  @BeforeEach
  void listen() throws IOException {
    node = Loopback.listen();
  }

  @AfterEach
  void close() throws IOException {
    node.close();
  }

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  private ActorRef<WeightsProtocol> store(Duration giveUp) throws IOException {
    Duration patience = Duration.ofSeconds(10);
    return KIT.spawn(
        RemoteStore.create(
            node.address(),
            new TransferSettings(
                1 << 26, 1 << 26, patience, giveUp, Duration.ofMillis(1), Optional.empty()),
            System::nanoTime));
  }

  private static void answer(FrameChannel frames, Answer answer) throws IOException {
    frames.send(MessageFormat.write(answer));
  }

  @Test
  void a_pull_is_repeated_if_the_connection_breaks_in_the_middle_of_the_answer()
      throws IOException {
    store(Duration.ofSeconds(10)).tell(SampleWeights.pull(1, worker.ref()));
    byte[] whole = Loopback.bytes(MessageFormat.write(SampleWeights.pulled(1, 1_000)));

    try (SocketChannel broken = node.acceptSocket()) {
      Loopback.frames(broken).receiveHead();
      broken.write(ByteBuffer.wrap(Arrays.copyOf(whole, whole.length / 2)));
    }
    try (FrameChannel next = node.accept()) {
      assertThat(next.receiveHead()).isPresent();
      answer(next, SampleWeights.pulled(1, 1_000));
    }

    worker.expectMessage(SampleWeights.pulled(1, 1_000));
  }

  @Test
  void a_push_is_repeated_if_the_connection_breaks_in_the_middle_of_it() throws IOException {
    store(Duration.ofSeconds(10)).tell(SampleWeights.push(1, MANY, worker.ref()));

    try (FrameChannel broken = node.accept()) {
      assertThat(broken.receiveHead()).isPresent();
    }
    try (FrameChannel next = node.accept()) {
      Frame push = next.receiveArrays(next.receiveHead().orElseThrow());
      assertThat(MessageFormat.readRequest(push).apply(worker.ref()))
          .isEqualTo(SampleWeights.push(1, MANY, worker.ref()));
      answer(next, SampleWeights.pushed(1));
    }

    worker.expectMessage(SampleWeights.pushed(1));
  }

  @Test
  void requests_share_a_connection() throws IOException {
    ActorRef<WeightsProtocol> store = store(Duration.ofSeconds(10));
    store.tell(SampleWeights.pull(1, worker.ref()));
    store.tell(SampleWeights.push(2, 10, worker.ref()));

    try (FrameChannel frames = node.accept()) {
      frames.receiveHead();
      answer(frames, SampleWeights.pulled(1, 10));
      frames.receiveArrays(frames.receiveHead().orElseThrow());
      answer(frames, SampleWeights.pushed(2));
    }

    worker.expectMessage(SampleWeights.pulled(1, 10));
    worker.expectMessage(SampleWeights.pushed(2));
  }

  @Test
  void a_request_without_an_answer_is_given_up_and_the_next_one_is_sent() throws IOException {
    ActorRef<WeightsProtocol> store = store(Duration.ofMillis(500));
    store.tell(SampleWeights.pull(1, worker.ref()));

    try (FrameChannel silent = node.accept()) {
      assertThat(silent.receiveHead()).isPresent();
      assertThat(silent.receiveHead()).isEmpty();
      store.tell(SampleWeights.pull(2, worker.ref()));
      try (FrameChannel next = node.accept()) {
        assertThat(next.receiveHead().orElseThrow().request()).isEqualTo(2);
        answer(next, SampleWeights.pulled(2, 10));
      }
    }

    worker.expectMessage(SampleWeights.pulled(2, 10));
  }

  @Test
  void an_answer_larger_than_the_transfer_memory_becomes_a_rejection() throws IOException {
    store(Duration.ofSeconds(10)).tell(SampleWeights.pull(1, worker.ref()));

    try (FrameChannel frames = node.accept()) {
      frames.receiveHead();
      answer(frames, SampleWeights.pulled(1, (1 << 24) + 1));
      assertThat(worker.expectMessageClass(WeightsProtocol.Rejected.class).reason())
          .contains("67108868 bytes");
    }
  }

  @Test
  void the_connection_closes_when_the_actor_stops() throws IOException {
    ActorRef<WeightsProtocol> store = store(Duration.ofSeconds(10));
    store.tell(SampleWeights.pull(1, worker.ref()));

    try (FrameChannel busy = node.accept()) {
      assertThat(busy.receiveHead()).isPresent();
      KIT.stop(store);
      assertThat(busy.receiveHead()).isEmpty();
    }
  }
}
