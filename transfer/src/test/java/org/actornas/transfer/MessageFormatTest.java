package org.actornas.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.typed.ActorRef;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ProtocolException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WeightsProtocol.Answer;
import org.actornas.protocol.WeightsProtocol.Pull;
import org.actornas.protocol.WeightsProtocol.Pulled;
import org.actornas.protocol.WeightsProtocol.Push;
import org.actornas.protocol.WeightsProtocol.Pushed;
import org.actornas.protocol.WeightsProtocol.Rejected;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MessageFormatTest {
  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final ActorRef<Answer> WORKER = KIT.<Answer>createTestProbe().ref();

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  @Test
  void requests_arrive_as_they_were_sent() throws IOException {
    Pull pull = SampleWeights.pull(Long.MAX_VALUE, WORKER);
    Pull nothing = new Pull(-1, Map.of(), WORKER);
    Push push = SampleWeights.push(5, 100, WORKER);
    Push empty =
        new Push(
            5,
            new WeightsProtocol.Source(-1, "", true),
            List.of(),
            List.of(),
            SampleWeights.OUTCOME,
            WORKER);

    assertThat(MessageFormat.readRequest(sent(MessageFormat.write(pull))).apply(WORKER))
        .isEqualTo(pull);
    assertThat(MessageFormat.readRequest(sent(MessageFormat.write(nothing))).apply(WORKER))
        .isEqualTo(nothing);
    assertThat(MessageFormat.readRequest(sent(MessageFormat.write(push))).apply(WORKER))
        .isEqualTo(push);
    assertThat(MessageFormat.readRequest(sent(MessageFormat.write(empty))).apply(WORKER))
        .isEqualTo(empty);
  }

  @Test
  void answers_arrive_as_they_were_sent() throws IOException {
    List<Answer> answers =
        List.of(
            SampleWeights.pulled(1, 100),
            new Pulled(2, List.of(), 0),
            new Pulled(
                2,
                SampleWeights.pulled(1, 100).changed(),
                0,
                Optional.of(SampleWeights.OUTCOME.next())),
            SampleWeights.pushed(3),
            new WeightsProtocol.Seeded(6),
            new WeightsProtocol.Unseeded(7),
            new Pushed(4, true, Map.of(), SampleWeights.OUTCOME, 9),
            new Rejected(5, "kein Block \u00fc"));

    for (Answer answer : answers) {
      assertThat(MessageFormat.readAnswer(sent(MessageFormat.write(answer)))).isEqualTo(answer);
    }
  }

  @Test
  void every_bit_of_a_float_arrives() throws IOException {
    float[] odd = SampleWeights.oddFloats();
    Pulled pulled = new Pulled(1, List.of(new BlockValue(SampleWeights.EDGE, 1, odd)), 1);

    Pulled arrived = (Pulled) MessageFormat.readAnswer(sent(MessageFormat.write(pulled)));

    assertThat(SampleWeights.bits(arrived.changed().get(0).values()))
        .isEqualTo(SampleWeights.bits(odd));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, (1 << 18) - 1, 1 << 18, (1 << 18) + 1, (1 << 20) + 3})
  void arrays_of_any_length_arrive(int length) throws IOException {
    Frame frame = Frame.of((byte) 1, 1, new byte[0], List.of(SampleWeights.floats(length)));

    assertThat(sent(frame).arrays()).containsExactly(SampleWeights.floats(length));
  }

  @Test
  void damaged_bytes_are_never_read_as_a_message() throws IOException {
    Push push = SampleWeights.push(5, 20, WORKER);
    byte[] whole = Loopback.bytes(MessageFormat.write(push));
    Random random = new Random(1);
    try (Loopback node = Loopback.listen()) {
      for (int sample = 0; sample < 300; sample++) {
        byte[] damaged = damage(whole, random);
        assertThat(arrives(node, damaged)).isEqualTo(Arrays.equals(damaged, whole));
      }
    }
  }

  private static boolean arrives(Loopback node, byte[] bytes) {
    try (FrameChannel frames = Loopback.receiving(node, bytes)) {
      frames.receiveArrays(frames.receiveHead().orElseThrow());
      return true;
    } catch (IOException e) {
      return false;
    }
  }

  private static byte[] damage(byte[] whole, Random random) {
    byte[] damaged = Arrays.copyOf(whole, 1 + random.nextInt(whole.length));
    for (int i = random.nextInt(3); i >= 0; i--) {
      damaged[random.nextInt(damaged.length)] = (byte) random.nextInt();
    }
    return damaged;
  }

  @Test
  void fields_without_a_meaning_are_rejected() throws IOException {
    Frame push = MessageFormat.write(SampleWeights.push(5, 20, WORKER));
    Frame pushed = MessageFormat.write(SampleWeights.pushed(5));
    Random random = new Random(1);
    int rejected = 0;
    for (int sample = 0; sample < 10_000; sample++) {
      try {
        MessageFormat.readRequest(withOtherFields(push, random));
        MessageFormat.readAnswer(withOtherFields(pushed, random));
      } catch (ProtocolException e) {
        rejected++;
      }
    }
    assertThat(rejected).isGreaterThan(1_000);
  }

  private static Frame withOtherFields(Frame frame, Random random) {
    byte[] fields = damage(frame.head().fields(), random);
    return Frame.of(frame.head().kind(), 1, fields, frame.arrays());
  }

  @Test
  void a_malformed_name_of_a_block_is_rejected() throws IOException {
    Frame pulled = MessageFormat.write(SampleWeights.pulled(5, 20));
    byte[] fields = pulled.head().fields().clone();
    // the name's last character, before the version and the number of changes
    fields[fields.length - Long.BYTES - Integer.BYTES - 1] = '\n';
    Frame changed = Frame.of(pulled.head().kind(), 5, fields, pulled.arrays());

    assertThatThrownBy(() -> MessageFormat.readAnswer(changed))
        .isInstanceOf(ProtocolException.class)
        .hasMessageContaining("is not a block's name");
  }

  @Test
  void an_answer_is_not_read_as_a_request() throws IOException {
    Frame answer = MessageFormat.write(SampleWeights.pushed(5));

    assertThatThrownBy(() -> MessageFormat.readRequest(answer))
        .isInstanceOf(ProtocolException.class)
        .hasMessageContaining("kind");
  }

  /** Sends a frame through a connection. */
  private static Frame sent(Frame frame) throws IOException {
    try (Loopback node = Loopback.listen();
        FrameChannel worker = Loopback.connect(node.address());
        FrameChannel store = node.accept()) {
      CompletableFuture<Void> sending =
          CompletableFuture.runAsync(
              () -> {
                try {
                  worker.send(frame);
                } catch (IOException e) {
                  throw new UncheckedIOException(e);
                }
              });
      Frame received = store.receiveArrays(store.receiveHead().orElseThrow());
      sending.join();
      return received;
    }
  }

  @Test
  void a_seed_of_thousands_of_blocks_with_long_names_arrives() throws IOException {
    List<BlockValue> blocks =
        IntStream.range(0, 12_000)
            .mapToObj(
                i -> new BlockValue(new BlockName("n".repeat(250) + i), 0, new float[] {(float) i}))
            .toList();
    WeightsProtocol.Seed seed = new WeightsProtocol.Seed(3, blocks, WORKER);

    assertThat(MessageFormat.readRequest(sent(MessageFormat.write(seed))).apply(WORKER))
        .isEqualTo(seed);
  }

  @Test
  void a_push_carries_every_bit_of_its_replacements_and_no_sums() throws IOException {
    List<BlockDelta> deltas = List.of(new BlockDelta(SampleWeights.EDGE, 3, new float[6], 2));
    BlockValue sum = new BlockValue(SampleWeights.EDGE, 3, new float[6]);
    BlockValue state = new BlockValue(new BlockName("state"), -1, SampleWeights.oddFloats());
    Push push =
        new Push(
            1,
            new WeightsProtocol.Source(1, "w", false),
            deltas,
            List.of(sum, state),
            SampleWeights.OUTCOME,
            WORKER);

    Push arrived = (Push) MessageFormat.readRequest(sent(MessageFormat.write(push))).apply(WORKER);

    assertThat(arrived.deltas()).isEqualTo(deltas);
    assertThat(arrived.sums()).containsExactly(state);
    assertThat(SampleWeights.bits(arrived.sums().get(0).values()))
        .isEqualTo(SampleWeights.bits(state.values()));
  }
}
