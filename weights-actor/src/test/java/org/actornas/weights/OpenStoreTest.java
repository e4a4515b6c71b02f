package org.actornas.weights;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.LoggingTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import java.util.List;
import java.util.Map;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WeightsProtocol.Answer;
import org.actornas.protocol.WeightsProtocol.Pull;
import org.actornas.protocol.WeightsProtocol.Pulled;
import org.actornas.protocol.WeightsProtocol.Push;
import org.actornas.protocol.WeightsProtocol.Pushed;
import org.actornas.protocol.WeightsProtocol.Rejected;
import org.actornas.protocol.WeightsProtocol.Seed;
import org.actornas.protocol.WeightsProtocol.Seeded;
import org.actornas.protocol.WeightsProtocol.Unseeded;
import org.actornas.protocol.weights.Bfloat16;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.weights.OpenSupernet;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.protocol.work.Outcome;
import org.actornas.weights.block.SharedWeights;
import org.actornas.weights.block.StalenessScaling;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;

/** The store of a supernet whose blocks only the workers know. */
class OpenStoreTest {

  private static final ActorTestKit KIT = ActorTestKit.create();
  private static final BlockName WEIGHT = new BlockName("weight");
  private static final BlockName STATE = new BlockName("state");
  private static final BlockValue DESCRIPTION = block(OpenSupernet.DESCRIPTION, 0, 7);
  private static final BlockValue ZEROS = block(WEIGHT, 0, 0, 0, 0, 0);
  private static final StalenessScaling SCALING = new StalenessScaling(0.5);

  private final TestProbe<Answer> worker = KIT.createTestProbe();
  private ActorRef<WeightsProtocol> store = open(WeightsSnapshot.untrained(List.of()));

  @AfterAll
  static void stop() {
    KIT.shutdownTestKit();
  }

  @Test
  void an_empty_store_asks_for_a_seed_and_takes_only_the_first_valid_one() {
    assertThat(replace(1, false, block(STATE, -1, 1))).isInstanceOf(Rejected.class);
    assertThat(seed(ZEROS)).isInstanceOf(Rejected.class);
    store = open(snapshot());
    assertThat(pull(Map.of(OpenSupernet.DESCRIPTION, -1L))).isEqualTo(new Unseeded(1));

    assertThat(seed(DESCRIPTION, ZEROS)).isEqualTo(new Seeded(1));
    assertThat(seed(DESCRIPTION, block(WEIGHT, 0, 9))).isEqualTo(new Seeded(1));

    assertThat(snapshot().blocks()).containsExactly(DESCRIPTION, ZEROS);
  }

  @Test
  void a_pull_of_every_block_gets_the_new_and_the_changed_ones() {
    seed(DESCRIPTION, ZEROS);

    Pushed pushed = (Pushed) replace(1, false, block(WEIGHT, 0, 5), block(STATE, -1, Float.NaN));

    assertThat(pushed.versions()).isEqualTo(Map.of(WEIGHT, 1L, STATE, 0L));
    assertThat(
            pull(Map.of(OpenSupernet.EVERY_BLOCK, -1L, OpenSupernet.DESCRIPTION, 0L, WEIGHT, 0L)))
        .isEqualTo(new Pulled(1, List.of(block(WEIGHT, 1, 5), block(STATE, 0, Float.NaN)), 1));
    assertThat(pull(Map.of(OpenSupernet.DESCRIPTION, -1L)))
        .isEqualTo(new Pulled(1, List.of(DESCRIPTION), 1));
  }

  @Test
  void stale_and_repeated_replacements_are_dropped() {
    seed(DESCRIPTION);
    replace(1, false, block(STATE, -1, 1));

    assertThat(((Pushed) replace(1, false, block(STATE, 0, 2))).versions()).isEmpty();
    assertThat(((Pushed) replace(2, false, block(STATE, -1, 3))).versions()).isEmpty();
    replace(3, true, block(STATE, -1, 4));

    assertThat(merged()).containsExactly(DESCRIPTION, block(STATE, 0, 1));
  }

  @Test
  void the_log_says_that_a_round_has_overtaken_a_lease() {
    seed(DESCRIPTION, ZEROS);
    add(2, 2, 1, 1, 1, 1);
    List<BlockValue> afterRound = merged();

    LoggingTestKit.info("weights-push-ignored")
        .expect(KIT.system(), () -> replace(1, false, block(WEIGHT, 0, 5, 5, 5, 5)));

    assertThat(snapshot().blocks()).isEqualTo(afterRound);
  }

  @Test
  void the_highest_task_of_a_round_wins_at_the_merge() {
    seed(DESCRIPTION);
    for (int task : new int[] {2, 3, 1}) {
      assertThat(((Pushed) replace(task, true, block(STATE, -1, (float) task))).versions())
          .isEmpty();
    }

    assertThat(snapshot().blocks()).containsExactly(DESCRIPTION);
    assertThat(merged()).containsExactly(DESCRIPTION, block(STATE, 0, 3));
  }

  @Test
  void a_replacement_that_becomes_stale_during_its_round_is_dropped() {
    seed(DESCRIPTION);
    replace(9, true, block(STATE, -1, 9), block(WEIGHT, -1, 9));
    replace(1, false, block(STATE, -1, 1), block(WEIGHT, -1, 1));
    replace(2, true, block(STATE, 0, 2));

    assertThat(merged()).containsExactly(DESCRIPTION, block(STATE, 1, 2), block(WEIGHT, 0, 1));
  }

  @Test
  void a_round_is_merged_by_the_rows_that_the_deltas_name() {
    seed(DESCRIPTION, ZEROS);
    assertThat(add(1, 3, 1, 1, 1, 1)).isInstanceOf(Rejected.class);
    add(1, 2, 1, 1, 1, 0);
    add(2, 2, 1, 1, 0, 1);
    BlockValue open = merged().get(1);

    store = withKnownSizes();
    add(1, 0, 1, 1, 1, 0);
    add(2, 0, 1, 1, 0, 1);

    assertThat(merged()).containsExactly(open);
  }

  @Test
  void a_store_that_knows_its_sizes_rejects_replacements() {
    store = withKnownSizes();

    assertThat(replace(1, false, block(WEIGHT, 0, 1))).isInstanceOf(Rejected.class);
  }

  @Test
  void a_block_without_values_is_merged() {
    seed(DESCRIPTION, block(WEIGHT, 0));
    add(1, 0);

    assertThat(merged()).contains(block(WEIGHT, 1));
  }

  @Test
  void a_block_that_changes_its_size_loses_its_momentum_and_its_deltas() {
    seed(DESCRIPTION, ZEROS);
    add(1, 2, 1, 1, 1, 1);
    merged();
    add(2, 2, 1, 1, 1, 1);
    replace(3, true, block(WEIGHT, 1, 5));

    assertThat(merged()).contains(block(WEIGHT, 2, 5));
    assertThat(snapshot().optimizer().moments()).isEmpty();
  }

  @Test
  void no_delta_makes_a_merged_weight_infinite() {
    float most = Float.MAX_VALUE;
    seed(DESCRIPTION, block(WEIGHT, 0, most, -most, most, 0));
    for (int task = 1; task <= 20; task++) {
      add(task, 2, most, Float.NEGATIVE_INFINITY, 1e38f, Float.NaN);

      for (float value : merged().get(1).values()) {
        assertThat(value).isFinite();
      }
    }
  }

  @Test
  void the_store_copies_no_values() {
    seed(DESCRIPTION);
    BlockValue state = block(STATE, -1, 1);
    replace(1, false, state);
    store = open(snapshot());

    assertThat(snapshot().blocks().get(0).values()).isSameAs(DESCRIPTION.values());
    assertThat(((Pulled) pull(Map.of(STATE, -1L))).changed().get(0).values())
        .isSameAs(state.values());
  }

  private static BlockValue block(BlockName name, long version, float... values) {
    return new BlockValue(name, version, values);
  }

  private static ActorRef<WeightsProtocol> open(WeightsSnapshot saved) {
    return KIT.spawn(WeightsStore.create(SharedWeights.open(saved, SCALING)));
  }

  private static ActorRef<WeightsProtocol> withKnownSizes() {
    return KIT.spawn(
        WeightsStore.create(
            SharedWeights.of(
                Map.of(WEIGHT, new BlockSize(2, 2)),
                WeightsSnapshot.untrained(List.of(ZEROS)),
                SCALING)));
  }

  private Answer seed(BlockValue... blocks) {
    store.tell(new Seed(1, List.of(blocks), worker.ref()));
    return worker.receiveMessage();
  }

  private Answer pull(Map<BlockName, Long> known) {
    store.tell(new Pull(1, known, worker.ref()));
    return worker.receiveMessage();
  }

  private Answer replace(int task, boolean inRound, BlockValue... blocks) {
    return push(task, inRound, List.of(), List.of(blocks));
  }

  private Answer add(int task, int columns, float... delta) {
    return push(
        task, true, List.of(new BlockDelta(WEIGHT, 0, Bfloat16.pack(delta), columns)), List.of());
  }

  private Answer push(int task, boolean inRound, List<BlockDelta> deltas, List<BlockValue> blocks) {
    Outcome.Trained outcome = new Outcome.Trained(1, 10, 0, new OpenSupernet().start(task));
    store.tell(
        new Push(
            1,
            new WeightsProtocol.Source(task, "worker", inRound),
            deltas,
            blocks,
            outcome,
            worker.ref()));
    return worker.receiveMessage();
  }

  private List<BlockValue> merged() {
    store.tell(new WeightsProtocol.MergeRound());
    return snapshot().blocks();
  }

  private WeightsSnapshot snapshot() {
    TestProbe<WeightsSnapshot> controller = KIT.createTestProbe();
    store.tell(new WeightsProtocol.TakeSnapshot(controller.ref()));
    return controller.receiveMessage();
  }
}
