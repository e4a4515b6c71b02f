package org.actornas.controller.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.actornas.protocol.work.Course;
import org.actornas.protocol.work.Report;
import org.junit.jupiter.api.Test;
import org.slf4j.helpers.NOPLogger;

class CheckpointScheduleTest {

  @Test
  void a_second_of_finished_trials_is_saved_at_once() {
    CheckpointSchedule schedule =
        new CheckpointSchedule(
            new ControllerSettings.Checkpoints(Duration.ofHours(1), Duration.ofHours(2)),
            new SearchLog(() -> NOPLogger.NOP_LOGGER, Optional.empty()),
            0);
    Report trial = Report.of(1, List.of()).with(new Course(0, 0.6, List.of(), ""));

    for (int round = 0; round < 2; round++) {
      schedule.evaluated(trial);
      assertThat(schedule.isDue(0)).isFalse();
      schedule.evaluated(trial);
      assertThat(schedule.isDue(0)).isTrue();
      schedule.begin(0);
      schedule.succeeded();
    }
  }
}
