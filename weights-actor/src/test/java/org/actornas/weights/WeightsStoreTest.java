package org.actornas.weights;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.weights.Bfloat16;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.weights.block.SharedWeights;
import org.actornas.weights.block.StalenessScaling;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class WeightsStoreTest {
  private static final BlockName EDGE = new BlockName("edge-0-1");
  private static final BlockName INPUT = new BlockName("input");
  private static final Map<BlockName, BlockSize> SIZES =
      Map.of(EDGE, new BlockSize(2, 4), INPUT, new BlockSize(1, 2));
  private static final List<BlockValue> INITIAL =
      List.of(
          new BlockValue(EDGE, 0, new float[] {0.1f, -0.2f, 0.3f, -0.4f, 0.5f, -0.6f, 0.7f, -0.8f}),
          new BlockValue(INPUT, 0, new float[] {1, 2}));

  private ActorTestKit kit;
  private ActorRef<WeightsProtocol> store;
  private TestProbe<WeightsProtocol.Answer> answers;

  @BeforeEach
  void start() {
    kit = ActorTestKit.create();
    store =
        kit.spawn(
            WeightsStore.create(
                SharedWeights.of(
                    SIZES, WeightsSnapshot.untrained(INITIAL), new StalenessScaling(0.5))));
    answers = kit.createTestProbe();
  }

  @AfterEach
  void stop() {
    kit.shutdownTestKit();
  }

  @Test
  void a_worker_without_weights_receives_the_initial_value_of_every_block() {
    Map<BlockName, Long> known = new LinkedHashMap<>();
    SIZES.keySet().forEach(name -> known.put(name, -1L));

    WeightsProtocol.Pulled pulled = pull(known);

    assertThat(pulled.changed()).containsExactlyInAnyOrderElementsOf(INITIAL);
    assertThat(pulled.storeVersion()).isZero();
  }

  @Test
  void a_pull_returns_only_blocks_that_have_changed() {
    push(1, "a", delta(0, 0.5f));

    WeightsProtocol.Pulled pulled = pull(Map.of(EDGE, 0L, INPUT, 0L));

    assertThat(pulled.changed()).extracting(BlockValue::name).containsExactly(EDGE);
    assertThat(pulled.changed().get(0).version()).isEqualTo(1);
    assertThat(pulled.storeVersion()).isEqualTo(1);
  }

  @Test
  void a_second_push_of_a_task_changes_nothing_and_returns_the_first_outcome() {
    WeightsProtocol.Pushed first = push(7, "a", delta(0, 0.5f));
    Outcome.Trained other = new Outcome.Trained(9, 1, 0, new StreamCursor(0, 99, new float[0]));
    store.tell(
        new WeightsProtocol.Push(
            8,
            new WeightsProtocol.Source(7, "b", false),
            List.of(delta(0, 3f)),
            List.of(),
            other,
            answers.ref()));
    WeightsProtocol.Pushed second = answers.expectMessageClass(WeightsProtocol.Pushed.class);

    assertThat(first.duplicate()).isFalse();
    assertThat(second.duplicate()).isTrue();
    assertThat(second.outcome()).isEqualTo(first.outcome()).isNotEqualTo(other);
    assertThat(second.storeVersion()).isEqualTo(1);
    assertThat(pull(Map.of(EDGE, -1L)).changed().get(0).version()).isEqualTo(1);
  }

  @Test
  void a_sum_replaces_the_block_only_if_no_push_came_between() {
    BlockValue sum = new BlockValue(EDGE, 0, new float[] {1, 2, 3, 4, 5, 6, 7, 8});
    List<BlockDelta> deltas = List.of(delta(0, 0.5f));
    for (long task = 1; task <= 2; task++) {
      store.tell(
          new WeightsProtocol.Push(
              task,
              new WeightsProtocol.Source(task, "a", false),
              deltas,
              List.of(sum),
              outcome(),
              answers.ref()));
      answers.expectMessageClass(WeightsProtocol.Pushed.class);
      float[] values = pull(Map.of(EDGE, -1L)).changed().get(0).values();

      if (task == 1) {
        assertThat(values).isSameAs(sum.values());
      } else {
        assertThat(values[3]).isBetween(sum.values()[3], sum.values()[3] + 0.5f);
      }
    }
  }

  @Test
  void a_late_delta_is_scaled_down() {
    assertThat(push(1, "a", delta(0, 0.5f)).versions()).containsEntry(EDGE, 1L);

    WeightsProtocol.Pushed late = push(2, "b", delta(0, 0.5f));

    assertThat(late.versions()).isEmpty();
    assertThat(pull(Map.of(EDGE, -1L)).changed().get(0).values()[3])
        .isCloseTo(-0.4f + 0.5f + 0.5f * (float) Math.sqrt(0.5), within(1e-6f));
  }

  @Test
  void a_push_of_a_round_changes_the_weights_when_the_round_is_merged() {
    BlockDelta packed = new BlockDelta(EDGE, 0, Bfloat16.pack(delta(0, 0.5f).values()));
    store.tell(
        new WeightsProtocol.Push(
            5,
            new WeightsProtocol.Source(1, "a", true),
            List.of(packed),
            List.of(),
            outcome(),
            answers.ref()));
    answers.expectMessage(new WeightsProtocol.Pushed(5, false, Map.of(), outcome(), 0));
    assertThat(pull(Map.of(EDGE, 0L)).changed()).isEmpty();

    store.tell(new WeightsProtocol.MergeRound());

    WeightsProtocol.Pulled pulled = pull(Map.of(EDGE, 0L, INPUT, 0L));
    assertThat(pulled.changed()).extracting(BlockValue::name).containsExactly(EDGE);
    assertThat(pulled.storeVersion()).isEqualTo(1);
  }

  @Test
  void a_wrong_push_is_rejected_with_a_reason_and_changes_nothing() {
    store.tell(
        new WeightsProtocol.Push(
            21,
            new WeightsProtocol.Source(1, "a", false),
            List.of(delta(1, 0.5f)),
            List.of(),
            outcome(),
            answers.ref()));
    store.tell(
        new WeightsProtocol.Push(
            22,
            new WeightsProtocol.Source(1, "a", false),
            List.of(new BlockDelta(EDGE, 0, new float[3])),
            List.of(),
            outcome(),
            answers.ref()));

    answers.expectMessage(
        new WeightsProtocol.Rejected(21, "a delta on version 1 of block edge-0-1, which is at 0"));
    answers.expectMessage(new WeightsProtocol.Rejected(22, "3 values for block edge-0-1 of 8"));
    assertThat(push(1, "a", delta(0, 0.5f)).duplicate()).isFalse();
  }

  @Test
  void a_pull_of_a_block_that_does_not_exist_is_rejected() {
    store.tell(new WeightsProtocol.Pull(23, Map.of(new BlockName("edge-4-9"), -1L), answers.ref()));

    answers.expectMessage(new WeightsProtocol.Rejected(23, "there is no block edge-4-9"));
  }

  @Test
  void a_store_restored_from_a_snapshot_continues_after_its_last_push() {
    push(1, "a", delta(0, 0.5f));
    TestProbe<WeightsSnapshot> snapshots = kit.createTestProbe();
    store.tell(new WeightsProtocol.TakeSnapshot(snapshots.ref()));
    push(2, "a", delta(1, 0.25f));
    WeightsSnapshot snapshot = snapshots.receiveMessage();

    assertThat(snapshot.version()).isEqualTo(1);
    assertThat(snapshot.lastPushes()).containsExactly(Map.entry(1L, outcome()));
    store =
        kit.spawn(
            WeightsStore.create(SharedWeights.of(SIZES, snapshot, new StalenessScaling(0.5))));

    assertThat(push(1, "b", delta(0, 9f)).duplicate()).isTrue();
    assertThat(push(2, "a", delta(1, 0.25f)).storeVersion()).isEqualTo(2);
    assertThat(pull(Map.of(EDGE, -1L)).changed().get(0).values()[3])
        .isEqualTo(INITIAL.get(0).values()[3] + 0.5f + 0.25f);
  }

  private WeightsProtocol.Pulled pull(Map<BlockName, Long> known) {
    store.tell(new WeightsProtocol.Pull(1, known, answers.ref()));
    WeightsProtocol.Pulled pulled = answers.expectMessageClass(WeightsProtocol.Pulled.class);
    assertThat(pulled.request()).isEqualTo(1);
    return pulled;
  }

  private WeightsProtocol.Pushed push(long taskId, String worker, BlockDelta delta) {
    store.tell(
        new WeightsProtocol.Push(
            2,
            new WeightsProtocol.Source(taskId, worker, false),
            List.of(delta),
            List.of(),
            outcome(),
            answers.ref()));
    WeightsProtocol.Pushed pushed = answers.expectMessageClass(WeightsProtocol.Pushed.class);
    assertThat(pushed.request()).isEqualTo(2);
    return pushed;
  }

  private static Outcome.Trained outcome() {
    return new Outcome.Trained(4, 2, 0, new StreamCursor(0, 40, new float[] {1}));
  }

  private static BlockDelta delta(long baseVersion, float value) {
    float[] values = new float[2 * 4];
    values[3] = value;
    return new BlockDelta(EDGE, baseVersion, values);
  }
}
