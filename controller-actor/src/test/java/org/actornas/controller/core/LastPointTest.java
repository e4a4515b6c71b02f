package org.actornas.controller.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.actornas.controller.task.Finalist;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.StepTally;
import org.junit.jupiter.api.Test;

class LastPointTest {
  @Test
  void a_team_reports_its_last_minibatch_once_and_without_delay() {
    Trial trial =
        new Trial(
            new Trial.Position(Phase.FINALS, 1, 0),
            Architecture.parse("0"),
            Report.of(0, List.of()),
            new Trial.Origin(0, "w", 0, 0));
    var task =
        new Task.ModelTraining(0, Finalist.entering(trial, false, Optional.empty()), 100, 100);
    LearningCurves curves = new LearningCurves();

    assertThat(curves.add(task, 2, at(99))).isEmpty();
    assertThat(curves.add(task, 2, at(100))).isPresent();
    assertThat(curves.add(task, 2, at(100))).isEmpty();
  }

  private static StepTally at(long minibatches) {
    return new StepTally(minibatches, 1, 10, 4, 0.1, Duration.ofMillis(10), Duration.ZERO);
  }
}
