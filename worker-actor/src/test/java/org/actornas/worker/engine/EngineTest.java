package org.actornas.worker.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.weights.Bfloat16;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.DataParallel;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.junit.jupiter.api.Test;

class EngineTest {
  private static final List<Architecture> CELL = List.of(Architecture.of(0));
  private static final StreamCursor CURSOR = new StreamCursor(0, 0, new float[0]);
  private static final BlockValue BASE = new BlockValue(new BlockName("w"), 3, new float[] {1, 2});

  /** Trains its one block to 1.5 and 1. */
  private static final class Fixed implements Engine {
    final List<BlockValue> installed = new ArrayList<>();
    int dropped;

    @Override
    public void install(List<BlockValue> blocks) {
      installed.addAll(blocks);
    }

    @Override
    public Training train(Work.TrainShared work, List<BlockValue> base, Listener listener) {
      return advance(
          work, new Outcome.Trained(1, 1, dropped, CURSOR), base, name -> new float[] {1.5f, 1});
    }

    @Override
    public Outcome.Evaluated evaluate(Work.Evaluate work, long version, Listener listener) {
      return Outcome.Evaluated.of(List.of(Report.of(1, List.of())));
    }

    @Override
    public Outcome.Evaluated trainModel(Work.TrainModel work, Listener listener) {
      return Outcome.Evaluated.of(List.of(Report.of(2, List.of())));
    }
  }

  private final Fixed engine = new Fixed();

  private List<BlockDelta> deltas(boolean inRound) {
    return engine
        .train(new Work.TrainShared(CELL, CURSOR, 1, 0, inRound), List.of(BASE), () -> {})
        .deltas();
  }

  @Test
  void a_lone_worker_keeps_its_change_and_one_in_a_round_only_packs_it() {
    assertThat(deltas(true).get(0).values()).isEqualTo(Bfloat16.pack(new float[] {0.5f, -1}));
    assertThat(engine.installed).isEmpty();

    assertThat(deltas(false).get(0).values()).containsExactly(0.5f, -1);
    assertThat(engine.installed.get(0).values()).containsExactly(1.5f, 1);
  }

  @Test
  void a_lease_whose_steps_were_all_dropped_changes_nothing() {
    engine.dropped = 1;

    assertThat(deltas(false)).isEmpty();
  }

  @Test
  void only_the_first_worker_of_a_team_reports() {
    Work.TrainModel work = new Work.TrainModel(CELL, "finals-1", false, 0, 0, 5, 9);

    assertThat(engine.assess(work.inTeam(new DataParallel(0, 2, 1)), 0, () -> {}).reports())
        .hasSize(1);
    assertThat(engine.assess(work.inTeam(new DataParallel(1, 2, 1)), 0, () -> {}).reports())
        .isEmpty();
  }
}
