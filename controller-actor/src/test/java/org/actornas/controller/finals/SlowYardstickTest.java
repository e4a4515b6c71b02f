package org.actornas.controller.finals;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.actornas.controller.schedule.SmallSchedule;
import org.actornas.controller.task.Finalist;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.TrainingFacts;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.Variants;
import org.actornas.runs.results.Effort;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Finals in virtual time, with a budget of 600 seconds of which the epochs have used 150. */
class SlowYardstickTest {
  private static final double LEASE = 0.1;

  private double step = 0.005;

  @ParameterizedTest
  @CsvSource({
    "10,8,1", "10,8,2", "10,8,8", "10,2,1", "10,2,4", "10,1,1", "10,1,2", "3,8,1", "3,2,2", "3,1,1",
    "1,8,1", "1,1,2", "0.3,2,1", "0.1,8,1", "0.1,8,4", "0.1,2,2", "0.1,1,1"
  })
  void finals_end_near_the_time_even_if_resumed_after_each_lease(
      double slowness, int finalists, int workers) {
    assertThat(seconds(slowness, finalists, workers, task -> false)).isBetween(585.0, 605.0);
  }

  @ParameterizedTest
  @CsvSource({"1,4,1", "1,4,4", "3,1,1", "1,1,2"})
  void finals_end_early_only_if_their_candidates_overfit(
      double slowness, int finalists, int workers) {
    assertThat(seconds(slowness, finalists, workers, one -> !one.yardstick())).isLessThan(300);
    assertThat(seconds(slowness, finalists, workers, Finalist::yardstick)).isBetween(585.0, 605.0);
  }

  @ParameterizedTest
  @CsvSource({"2", "5"})
  void finals_end_near_the_time_even_if_fifty_steps_take_much_of_it(double seconds) {
    step = seconds;

    assertThat(seconds(1, 1, 1, task -> false)).isBetween(560.0, 610.0);
  }

  private double seconds(
      double slowness, int finalists, int workers, Predicate<Finalist> overfits) {
    SearchSettings plain = SmallSchedule.of(1, 1, 1, 1, new SearchSettings.Candidates(9, 1, 0));
    StageBudget budget =
        new StageBudget(
            new SearchSettings(
                1,
                plain.shared(),
                plain.controller(),
                plain.asynchrony(),
                plain.memory(),
                plain.candidates(),
                new Budget(0, Duration.ofMinutes(10), OptionalDouble.empty(), false)));
    SmallFinals small =
        new SmallFinals(new FinalsPlan.Limits(1, 0.3f, finalists, 1000), Variants.NONE);
    Optional<Architecture> yardstick = Optional.of(Architecture.of(0));
    FinalsPlan usual = new FinalsPlan(finalists, 50, 1000, 1000);
    FinalStage finals = small.of(List.of(), yardstick, Objectives.REWARD, usual, budget);
    double now = 0;
    spend(budget, now, workers);
    finals.choose(
        IntStream.range(0, 9)
            .mapToObj(i -> Trial.of(i, Architecture.of(i), Report.of(i, List.of())))
            .toList());
    long next = finals.plan(0).size();
    Map<Task.ModelTraining, Double> ends = new LinkedHashMap<>();
    while (finals.result().isEmpty()) {
      for (Task.ModelTraining task : finals.openTasks()) {
        double seconds = LEASE + step * (task.until() - task.finalist().done());
        if (ends.size() < workers) {
          ends.putIfAbsent(task, now + seconds * (task.finalist().yardstick() ? slowness : 1));
        }
      }
      var first = Collections.min(ends.entrySet(), Map.Entry.comparingByValue());
      Task.ModelTraining task = first.getKey();
      now = first.getValue();
      ends.remove(task);
      spend(budget, now, workers);
      TrainingFacts kept = new TrainingFacts(1, overfits.test(task.finalist()), 1, true);
      Outcome outcome = Outcome.Evaluated.of(List.of(Report.of(1, List.of()).with(kept)));
      next +=
          finals
              .finish((SearchEvent.ModelTrained) SearchEvent.ofResult(task, "w", outcome), next)
              .tasks()
              .size();
      FinalStage.Snapshot saved = finals.snapshot();
      finals = small.of(List.of(), yardstick, Objectives.REWARD, usual, budget);
      finals.restore(saved);
    }

    TrainedModels result = finals.result().orElseThrow();
    assertThat(result.yardstick().map(Finalist::done)).contains(result.winner().done());
    assertThat(result.winner().done()).isEqualTo(result.plan().total());
    return 150 + now;
  }

  private void spend(StageBudget budget, double seconds, int workers) {
    budget.review(
        new Effort(
            Map.of(Phase.SHARED, (long) 150e9, Phase.FINALS, (long) (seconds * 1e9)),
            Math.round(workers * 150 / step),
            0),
        workers,
        1);
  }
}
