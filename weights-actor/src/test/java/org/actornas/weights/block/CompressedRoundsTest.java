package org.actornas.weights.block;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WeightsProtocol.Answer;
import org.actornas.protocol.WeightsProtocol.Pull;
import org.actornas.protocol.WeightsProtocol.Pulled;
import org.actornas.protocol.WeightsProtocol.Push;
import org.actornas.protocol.weights.Bfloat16;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.OpenSupernet;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.transfer.Compression;
import org.junit.jupiter.api.Test;

class CompressedRoundsTest {
  private static final ActorRef<Answer> NOBODY = TestInbox.<Answer>create().getRef();
  private static final BlockName A = new BlockName("a");
  private static final int COLUMNS = 150;
  private static final int SIZE = 2 * COLUMNS;
  private static final Pull PULL = new Pull(0, Map.of(A, BlockValue.ABSENT), NOBODY);

  private final SharedWeights store = store();
  private final Compression worker = new Compression(new OpenSupernet());
  private final SplittableRandom random = new SplittableRandom(1);
  private long tasks;

  private static SharedWeights store() {
    return SharedWeights.open(
        WeightsSnapshot.untrained(List.of(new BlockValue(A, 0, new float[SIZE]))),
        new StalenessScaling(0));
  }

  @Test
  void a_worker_repeats_up_to_four_rounds_bit_for_bit_from_their_changes() {
    pull(worker);
    for (int missed = 1; missed <= 5; missed++) {
      for (int round = 0; round < missed; round++) {
        round(store, true, noise(), noise());
      }

      Pulled sent = store.pull(worker.sent(PULL));

      assertThat(sent.changes()).hasSize(missed <= 4 ? missed : 0);
      assertThat(sent.changed()).hasSize(missed <= 4 ? 0 : 1);
      assertThat(worker.received(PULL, sent).changed()).isEqualTo(store.snapshot().blocks());
    }
  }

  @Test
  void a_worker_in_the_process_of_the_store_gets_whole_blocks() {
    round(store, true, noise(), noise());

    assertThat(store.pull(new Pull(0, Map.of(A, 0L), NOBODY)).changed())
        .isEqualTo(store.snapshot().blocks());
  }

  @Test
  void a_round_without_compression_makes_a_worker_pull_the_whole_block() {
    pull(worker);
    round(store, true, noise(), noise());
    round(store, false, noise());
    round(store, true, noise(), noise());

    assertThat(store.pull(worker.sent(PULL)).changed()).isEqualTo(store.snapshot().blocks());
  }

  @Test
  void a_change_that_is_too_small_for_one_round_is_carried_to_later_ones() {
    SharedWeights exact = store();
    float[] delta = new float[SIZE];
    delta[0] = 1;
    delta[1] = 1f / 64;

    for (int round = 0; round < 100; round++) {
      // as from a worker on the core node, so that only the change of the round is rounded
      for (SharedWeights each : List.of(store, exact)) {
        var _ = each.push(push(each, each == store, delta));
        assertThat(each.mergeRound()).isPresent();
      }
    }

    assertThat(values(exact)[1]).isGreaterThan(3);
    assertThat(values(store)[1]).isCloseTo(values(exact)[1], within(2f / 14));
  }

  @Test
  void compressed_deltas_have_nearly_the_effect_of_whole_ones() {
    SharedWeights exact = store();
    float[][] deltas = {noise(), noise(), noise()};

    round(store, true, deltas);
    round(exact, false, deltas);

    assertThat(values(store)).containsExactly(values(exact), within(0.3f));
    assertThat(values(store)).isNotEqualTo(values(exact));
  }

  @Test
  void the_push_of_an_overtaken_worker_is_ignored_after_its_cursor_has_gone_on() {
    Push stale = push(store, true, noise());
    Push later = push(store, true, noise());
    var _ =
        store.push(new Push(0, later.source(), later.deltas(), List.of(), stale.outcome(), NOBODY));
    assertThat(store.mergeRound()).isPresent();

    assertThat(store.faultOf(stale)).isEmpty();
    assertThat(store.push(stale).duplicate()).isTrue();
    assertThat(store.mergeRound()).isEmpty();
  }

  @Test
  void a_compressed_delta_of_the_wrong_length_is_rejected() {
    Push right = push(store, true, noise());
    BlockDelta shorter = new BlockDelta(A, 0, new float[3], COLUMNS, true);

    assertThat(
            store.faultOf(
                new Push(0, right.source(), List.of(shorter), List.of(), right.outcome(), NOBODY)))
        .hasValue("3 values for block a of 42");
  }

  private void pull(Compression by) {
    var _ = by.received(PULL, store.pull(by.sent(PULL)));
  }

  private void round(SharedWeights weights, boolean compressed, float[]... deltas) {
    Compression sender = new Compression(new OpenSupernet());
    pull(sender);
    for (float[] delta : deltas) {
      Push push = sender.sent(push(weights, compressed, delta));
      assertThat(weights.faultOf(push)).isEmpty();
      var _ = weights.push(push);
    }
    assertThat(weights.mergeRound()).isPresent();
  }

  private Push push(SharedWeights weights, boolean compressed, float[] delta) {
    long version = weights.snapshot().blocks().get(0).version();
    return new Push(
        0,
        new WeightsProtocol.Source(++tasks, "worker", true, compressed),
        List.of(new BlockDelta(A, version, Bfloat16.pack(delta), COLUMNS)),
        List.of(),
        new Outcome.Trained(1, 10, 0, new StreamCursor((int) tasks, 0, new float[0])),
        NOBODY);
  }

  private static float[] values(SharedWeights weights) {
    return weights.snapshot().blocks().get(0).values();
  }

  private float[] noise() {
    float[] values = new float[SIZE];
    for (int i = 0; i < SIZE; i++) {
      values[i] = (float) random.nextDouble(-1, 1);
    }
    return values;
  }
}
