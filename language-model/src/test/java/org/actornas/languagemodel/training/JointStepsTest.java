package org.actornas.languagemodel.training;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.actornas.languagemodel.training.model.WeightSet;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.work.DataParallel;
import org.actornas.protocol.work.Work;
import org.actornas.worker.engine.Engine;
import org.junit.jupiter.api.Test;

/** An epoch has 34 minibatches, and so 9 steps of four workers. */
class JointStepsTest {
  private final List<Long> meetings = new ArrayList<>();
  private final List<List<BlockDelta>> sent = new ArrayList<>();
  private final SmallTraining.Notes notes = new SmallTraining.Notes();

  /** Trains a worker's part of 50 minibatches. Every mean is the first delta that was ever sent. */
  private WeightSet train(int part, int period) {
    Work.TrainModel work =
        new Work.TrainModel(List.of(), "finals-1", false, 0, 0, 50, 50)
            .inTeam(new DataParallel(part, 4, period));
    try (Trainer trainer = SmallTraining.trainer(SmallTraining.bounded())) {
      trainer.join(
          work,
          new Engine.Listener() {
            @Override
            public void nearlyDone() {}

            @Override
            public List<BlockDelta> average(long step, List<BlockDelta> deltas) {
              meetings.add(step);
              sent.add(deltas);
              return sent.get(0);
            }
          });
      trainer.train(notes, () -> trainer.progress().steps().taken() >= 50);
      assertThat(trainer.progress().steps().taken()).isEqualTo(50);
      return trainer.checkpoint().weights();
    }
  }

  @Test
  void workers_meet_after_each_period_before_each_validation_and_at_the_end() {
    train(0, 8);

    // 20 steps stand for the 50 minibatches: these are the steps 8, 9, 16, 18 and 20
    assertThat(meetings).containsExactly(20L, 22L, 40L, 45L, 50L);
    assertThat(notes.epochs).hasSize(2);
  }

  @Test
  void workers_read_different_text_and_end_with_the_same_weights() {
    assertThat(train(3, 8)).isEqualTo(train(0, 8));
    assertThat(sent.get(5)).isNotEqualTo(sent.get(0));
  }

  @Test
  void workers_that_average_gradients_meet_at_every_step_and_follow_only_the_mean() {
    WeightSet first = train(0, DataParallel.EVERY_STEP);

    assertThat(meetings).hasSize(15).isSorted().doesNotHaveDuplicates();
    assertThat(train(3, DataParallel.EVERY_STEP)).isEqualTo(first);
    sent.clear();
    assertThat(train(3, DataParallel.EVERY_STEP)).isNotEqualTo(first);
  }
}
