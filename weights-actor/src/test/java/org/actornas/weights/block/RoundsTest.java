package org.actornas.weights.block;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.weights.Bfloat16;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StreamCursor;
import org.junit.jupiter.api.Test;

class RoundsTest {
  private static final BlockName BLOCK = new BlockName("input");
  private static final Map<BlockName, BlockSize> SIZES = Map.of(BLOCK, new BlockSize(2, 2));
  private static final ActorRef<WeightsProtocol.Answer> NOBODY =
      TestInbox.<WeightsProtocol.Answer>create().getRef();

  private SharedWeights weights =
      restored(WeightsSnapshot.untrained(List.of(new BlockValue(BLOCK, 0, new float[4]))));
  private long tasks;

  @Test
  void a_row_keeps_its_length_if_the_workers_agree_and_is_stretched_if_they_do_not() {
    RoundSum sum = new RoundSum(new BlockSize(4, 2));

    // equal, orthogonal, changed by one worker only, and nearly opposite
    sum.add(0, Bfloat16.pack(new float[] {3, 4, 2, 0, 2, 0, 2, 0}), 1);
    sum.add(1, Bfloat16.pack(new float[] {3, 4, 0, 2, 0, 0, -1, 0}), 1);

    float root = (float) Math.sqrt(2);
    assertThat(sum.mean())
        .containsExactly(new float[] {3, 4, root, root, root, 0, 1 / root, 0}, within(1e-6f));
  }

  @Test
  void the_mean_does_not_depend_on_the_order_of_arrival() {
    // as floats, (1 + 2^-30) - 1 is 0, but (1 - 1) + 2^-30 is not
    float[] deltas = {1, 0x1p-30f, -1};
    List<float[]> means = new ArrayList<>();
    for (List<Integer> order : List.of(List.of(0, 1, 2), List.of(0, 2, 1), List.of(2, 1, 0))) {
      RoundSum sum = new RoundSum(new BlockSize(1, 1));
      order.forEach(task -> sum.add(task, Bfloat16.pack(new float[] {deltas[task]}), 1));
      means.add(sum.mean());
    }

    assertThat(means.get(0)[0]).isPositive();
    assertThat(means).allSatisfy(mean -> assertThat(mean).isEqualTo(means.get(0)));
  }

  @Test
  void a_round_is_a_step_of_nesterov() {
    OuterRule rule = round(4, 1).rule();
    float first = rule.rate() * (1 + rule.momentum());
    assertThat(value()).isCloseTo(first, within(1e-6f));

    round(4, 1);

    assertThat(value())
        .isCloseTo(
            first + rule.rate() * (1 + rule.momentum() * (1 + rule.momentum())), within(1e-6f));
  }

  @Test
  void the_momentum_grows_with_the_workers_and_short_leases_limit_it() {
    assertThat(OuterRule.of(1, 5, 1).momentum()).isCloseTo(0.75f, within(0.01f));
    assertThat(OuterRule.of(4, 5, 1).momentum()).isCloseTo(0.82f, within(0.01f));
    assertThat(OuterRule.of(16, 5, 1)).isEqualTo(new OuterRule(1, 0.875f));
    assertThat(OuterRule.of(64, 50, 1)).isEqualTo(new OuterRule(1, 0.9f));
    assertThat(OuterRule.of(16, 1, 1)).isEqualTo(new OuterRule(1, 0.5f));
    assertThat(OuterRule.of(16, 5, 0)).isEqualTo(new OuterRule(1, 0));
  }

  @Test
  void a_late_push_counts_less_in_a_later_round() {
    for (int round = 0; round < 3; round++) {
      round(4, 0);
    }

    weights.push(push(tasks, 0, 4, 1));
    OuterRule rule = weights.mergeRound().orElseThrow().rule();

    assertThat(value()).isCloseTo(0.5f * rule.rate() * (1 + rule.momentum()), within(1e-6f));
    assertThat(weights.version()).isEqualTo(4);
  }

  @Test
  void a_task_counts_once_in_a_round_and_after_it() {
    assertThat(weights.push(push(0, 0, 4, 1)).duplicate()).isFalse();
    assertThat(weights.push(push(0, 0, 4, 9)).duplicate()).isTrue();
    assertThat(weights.mergeRound().orElseThrow().pushes()).isOne();

    assertThat(weights.push(push(0, 0, 4, 9)).duplicate()).isTrue();
    assertThat(weights.mergeRound()).isEmpty();
  }

  @Test
  void a_snapshot_has_the_momentum_but_not_the_round_under_way() {
    round(4, 1);
    weights.push(push(1, 1, 4, 2));
    WeightsSnapshot saved = weights.snapshot();
    var _ = weights.mergeRound();
    WeightsSnapshot expected = weights.snapshot();

    weights = restored(saved);
    round(4, 2);

    assertThat(saved.lastPushes()).containsOnlyKeys(0L);
    assertThat(weights.snapshot()).isEqualTo(expected);
  }

  @Test
  void a_loss_that_stays_high_clears_and_halves_the_momentum() {
    IntStream.range(0, 30).forEach(round -> round(Math.max(4, 8 - round), 1));
    OuterRule usual = round(4, 1).rule();
    assertThat(round(40, 1).hasBraked()).as("one bad round").isFalse();
    assertThat(round(Double.NaN, 1).hasBraked()).as("two bad rounds").isFalse();
    float before = value();

    MergedRound braked = round(9, 0);

    assertThat(braked.hasBraked()).isTrue();
    assertThat(braked.rule().momentum()).isBetween(0.1f, usual.momentum() - 0.1f);
    assertThat(value()).isEqualTo(before);
    assertThat(IntStream.range(0, 100).filter(round -> round(4, 0).hasBraked())).isEmpty();
  }

  @Test
  void training_that_keeps_diverging_ends_as_plain_descent() {
    round(4, 0);

    assertThat(IntStream.range(0, 200).filter(round -> round(9, 0).hasBraked())).hasSize(4);
    assertThat(round(9, 0).rule()).isEqualTo(new OuterRule(1, 0));
  }

  private static SharedWeights restored(WeightsSnapshot snapshot) {
    return SharedWeights.of(SIZES, snapshot, new StalenessScaling(0.5));
  }

  private MergedRound round(double loss, float delta) {
    weights.push(push(tasks, tasks, loss, delta));
    tasks++;
    return weights.mergeRound().orElseThrow();
  }

  private static WeightsProtocol.Push push(long task, long base, double loss, float delta) {
    return new WeightsProtocol.Push(
        1,
        new WeightsProtocol.Source(task, "a", true),
        List.of(new BlockDelta(BLOCK, base, Bfloat16.pack(new float[] {delta, 0, 0, 0}))),
        List.of(),
        new Outcome.Trained(loss, 5, 0, new StreamCursor((int) task % 2, 0, new float[0])),
        NOBODY);
  }

  private float value() {
    return weights.snapshot().blocks().get(0).values()[0];
  }
}
