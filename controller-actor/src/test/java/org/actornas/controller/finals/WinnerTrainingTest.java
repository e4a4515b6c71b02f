package org.actornas.controller.finals;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.stream.IntStream;
import org.actornas.controller.schedule.SmallSchedule;
import org.actornas.controller.task.FinalsRules;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Subject;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.ResultRules;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.WinnerRules;
import org.actornas.runs.results.Effort;
import org.junit.jupiter.api.Test;

class WinnerTrainingTest {
  private static final List<Trial> SCORED =
      IntStream.range(0, 3)
          .mapToObj(
              i ->
                  new Trial(
                      new Trial.Position(Phase.DERIVATION, 1, i),
                      Architecture.of(i),
                      Objective.PERPLEXITY.report(50 + i, 0),
                      new Trial.Origin(1, "w", 0, 0)))
          .toList();

  private final List<Task.ModelTraining> done = new ArrayList<>();

  /** A stage without a budget of time, whose winner is the second candidate and has a yardstick. */
  private static FinalStage stage() {
    WinnerRules rules =
        new WinnerRules(
            Architecture.of(0),
            ranked -> List.of(ranked.get(1), ranked.get(0)),
            List.of(),
            1,
            0,
            Long.MAX_VALUE);
    return new FinalStage(
        new Subject(
            Objectives.PERPLEXITY,
            id -> new StreamCursor(id, 0, new float[0]),
            OptionalDouble.empty(),
            Optional.of(new FinalsPlan(1, 900, 900, 300)),
            List.of(),
            ResultRules.USUAL,
            new FinalsRules(new FinalsPlan.Limits(1, 0, 1, 300), rules)),
        new StageBudget(SmallSchedule.of(1, 1, 1, 1, new SearchSettings.Candidates(3, 1, 0))));
  }

  @Test
  void the_wait_for_the_compiler_is_no_part_of_a_pace() {
    StageBudget budget =
        new StageBudget(SmallSchedule.of(1, 1, 1, 1, new SearchSettings.Candidates(3, 1, 0)));
    FinalsPlan plan = new FinalsPlan(1, 900, 900, 300);
    budget.review(Effort.NONE.lasting(Map.of(Phase.FINALS, 5_000_000_000L)), 2, 0);
    budget.compiled(Duration.ofSeconds(20), Phase.FINALS);
    budget.compiled(Duration.ofSeconds(20), Phase.FINALS);

    budget.review(Effort.NONE.lasting(Map.of(Phase.FINALS, 30_000_000_000L)), 2, 0);

    assertThat(budget.spent()).isEqualTo(30);
    assertThat(budget.paceSince(plan, 100)).isEqualTo(0.1);
  }

  /** Does the oldest task, and returns the stage that a checkpoint restores. */
  private FinalStage afterLease(FinalStage stage) {
    Task.ModelTraining task = stage.openTasks().get(0);
    done.add(task);
    stage.finish(
        new SearchEvent.ModelTrained(task, "w", Objective.PERPLEXITY.report(30, 0)),
        10L * done.size());
    FinalStage restored = stage();
    restored.restore(stage.snapshot());
    return restored;
  }

  @Test
  void the_steps_that_are_left_fall_with_each_lease_until_the_winner_is_trained() {
    FinalStage stage = stage();
    assertThat(List.of(stage.stepsLeft(1), stage.stepsLeft(2))).containsExactly(1800.0, 900.0);
    stage.choose(SCORED);
    stage.plan(0);

    List<Double> left = new ArrayList<>();
    while (stage.result().isEmpty()) {
      stage = afterLease(stage);
      left.add(stage.stepsLeft(1));
    }

    assertThat(left).containsExactly(1500.0, 1200.0, 900.0, 600.0, 300.0, 0.0);
    assertThat(stage.result().orElseThrow().winner().state()).isEqualTo("finals-1-2-0-0-900");
    assertThat(done).as("the reserve waits").noneMatch(task -> task.finalist().number() == 0);
  }

  @Test
  void a_resumed_search_that_has_dropped_its_time_keeps_the_planned_total() {
    FinalStage begun = stage();
    begun.choose(SCORED);
    FinalsPlan timed = new FinalsPlan(1, List.of(new FinalsPlan.Stretch(100, 700)), 300, 1, 12);
    FinalStage stage = stage();
    stage.restore(new FinalStage.Snapshot(timed, begun.snapshot().all(), List.of(), 0));
    stage.plan(0);

    while (stage.result().isEmpty()) {
      stage = afterLease(stage);
    }

    assertThat(done).extracting(Task.ModelTraining::total).containsOnly(700L);
    assertThat(stage.result().orElseThrow().winner().done()).isEqualTo(700);
  }
}
