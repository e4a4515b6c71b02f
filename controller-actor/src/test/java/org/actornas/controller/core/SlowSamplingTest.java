package org.actornas.controller.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import org.actornas.controller.lease.SmallParallelism;
import org.actornas.protocol.buffer.MemorySchedule;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.runs.plan.Asynchrony;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.Schedule;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.Variants;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A budget may run out while the policy samples. The search then drops the sample. */
class SlowSamplingTest {
  private static TimedWorkers run(
      int epochs, int minibatches, Asynchrony asynchrony, Budget budget, int workers) {
    TimedWorkers team =
        new TimedWorkers(
            new SearchSettings(
                epochs,
                new SearchSettings.SharedPhase(
                    minibatches, 1, new SearchSettings.LearningRate(1, 1, 1), minibatches == 0, 0),
                new SearchSettings.ControllerPhase(20, 1, 80, 0.95f, OptionalInt.of(1), 12),
                asynchrony,
                new MemorySchedule(1, 5, 10, 5, 2, 4),
                new SearchSettings.Candidates(2, 1, 0),
                budget),
            SmallParallelism.of(0, 0, true, 2),
            Variants.NONE,
            new FinalsPlan(2, 5, 20, 10));
    for (int worker = 0; worker < workers; worker++) {
      team.join(1 + 0.7 * worker);
    }
    team.drawNanos = 3 * TimedWorkers.SECOND / 2;
    team.asksAhead = minibatches > 0;
    return team.run(99);
  }

  @ParameterizedTest
  @CsvSource({
    "0, OVERLAPPED, 1",
    "0, OVERLAPPED, 3",
    "0, ALTERNATING, 1",
    "30, OVERLAPPED, 3",
    "30, ALTERNATING, 3"
  })
  void a_search_has_a_winner_whenever_its_time_ends(
      int minibatches, Schedule schedule, int workers) {
    for (int seconds = 30; seconds < 130; seconds++) {
      Budget budget = new Budget(0, Duration.ofSeconds(seconds), OptionalDouble.empty(), false);
      Asynchrony asynchrony = new Asynchrony(schedule, 4, 4, 2);

      assertThat(run(minibatches == 0 ? 1 : 5, minibatches, asynchrony, budget, workers).history)
          .as("%d s", seconds)
          .anyMatch(Objectives.PERPLEXITY::isWinner);
    }
  }

  @ParameterizedTest
  @CsvSource({"2, 30", "3, 30", "3, 60"})
  void a_stale_step_may_make_its_epoch_the_last(int workers, int minibatches) {
    for (int trials = 20; trials < 80; trials++) {
      Budget budget = new Budget(trials, Duration.ZERO, OptionalDouble.empty(), true);
      Asynchrony asynchrony = new Asynchrony(Schedule.OVERLAPPED, 4, 0, 2);

      assertThat(run(5, minibatches, asynchrony, budget, workers).history)
          .anyMatch(Objectives.PERPLEXITY::isWinner)
          .filteredOn(trial -> trial.stage() == Phase.CONTROLLER)
          .hasSize(trials);
    }
  }
}
