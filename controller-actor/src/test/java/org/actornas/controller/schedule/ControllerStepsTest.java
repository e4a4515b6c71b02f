package org.actornas.controller.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import java.util.Arrays;
import java.util.List;
import org.actornas.controller.Cells;
import org.actornas.controller.schedule.ControllerSteps.Ready;
import org.actornas.controller.schedule.ControllerSteps.Rewards;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.StaleStep;
import org.actornas.controller.task.Task;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.runs.plan.Asynchrony;
import org.actornas.runs.plan.Schedule;
import org.actornas.strategies.proposal.Baseline;
import org.actornas.strategies.proposal.Results;
import org.assertj.core.data.Offset;
import org.junit.jupiter.api.Test;

class ControllerStepsTest {
  private static final Offset<Double> EXACTLY = within(1e-12);

  private ControllerSteps steps = steps(Schedule.ALTERNATING);
  private final Baseline none = Baseline.empty(0.75);

  private static ControllerSteps steps(Schedule schedule) {
    return new ControllerSteps(
        new Rewards(Objectives.PERPLEXITY, 0.5f, 1, false, task -> List.of()),
        new Asynchrony(schedule, 2, 5, 1.5));
  }

  @Test
  void the_policy_earns_the_reward_plus_the_weighted_entropy() {
    assertThat(new Rewards(Objectives.PERPLEXITY, 0.5f, 1, false, task -> List.of()).of(0.5, 3))
        .isEqualTo(0.5 + 1.5);
    assertThat(new Rewards(Objectives.PERPLEXITY, 0, 1, false, task -> List.of()).of(0.5, 3))
        .isEqualTo(0.5);
  }

  @Test
  void without_a_reward_the_policy_earns_the_entropy_term() {
    assertThat(
            new Rewards(Objectives.PERPLEXITY, 0.5f, 1, false, task -> List.of()).of(Double.NaN, 3))
        .isEqualTo(1.5);
    assertThat(new Rewards(Objectives.PERPLEXITY, 0.5f, 1, false, task -> List.of()).of(0, 3))
        .isEqualTo(1.5);
  }

  @Test
  void updates_are_taken_in_the_order_of_sampling_whatever_the_order_of_rewards() {
    sample(10, 0);
    sample(11, 1);
    sample(12, 2);

    reward(12, 80);
    assertThat(steps.ready(1, none, 7)).isEmpty();
    reward(10, 80);
    assertThat(taskOf(ready())).isEqualTo(10);
    steps.updated(1);
    assertThat(steps.ready(1, none, 7)).isEmpty();
    reward(11, 80);
    assertThat(taskOf(ready())).isEqualTo(11);
    steps.updated(1);
    assertThat(taskOf(ready())).isEqualTo(12);
  }

  @Test
  void the_baseline_is_updated_before_it_is_subtracted() {
    sample(1, 0, 0.0, 0.0);
    reward(1, 80, 40);

    // the first baseline is the mean of the rewards 1 and 2
    assertThat(ready().baseline().value()).isEqualTo(1.5);
    assertThat(ready().results().advantages()).containsExactly(-0.5, 0.5);

    Ready later = steps.ready(1, none.next(0.5), 7).orElseThrow();
    assertThat(later.baseline().value()).isCloseTo(0.75 * 0.5 + 0.25 * 1.5, EXACTLY);
    assertThat(later.results().advantages().get(0)).isCloseTo(1 - 0.75, EXACTLY);
    assertThat(later.results().advantages().get(1)).isCloseTo(2 - 0.75, EXACTLY);
  }

  @Test
  void ready_does_not_change_the_steps() {
    sample(1, 0);
    reward(1, 80);

    assertThat(steps.ready(1, none, 7)).isEqualTo(steps.ready(1, none, 7));
  }

  @Test
  void the_history_has_each_cell_and_its_reward() {
    sample(5, 3, 2.0, 4.0);

    List<Trial> lines = reward(5, 160, 80);

    assertThat(lines)
        .containsExactly(
            new Trial(
                new Trial.Position(Phase.CONTROLLER, 9, 3),
                Cells.cell(50),
                Objective.PERPLEXITY.report(160, 0.5 + 1),
                new Trial.Origin(2, "w", 7, 21)),
            new Trial(
                new Trial.Position(Phase.CONTROLLER, 9, 3),
                Cells.cell(51),
                Objective.PERPLEXITY.report(80, 1 + 2),
                new Trial.Origin(4, "w", 7, 21)));
  }

  @Test
  void a_reward_for_an_unknown_task_is_rejected() {
    assertThatThrownBy(() -> reward(4, 80))
        .isInstanceOf(IllegalStateException.class)
        .hasMessage("no step waits for task 4");
  }

  @Test
  void overlapped_updates_are_taken_in_the_order_of_rewards() {
    steps = steps(Schedule.OVERLAPPED);
    sample(10, 0);
    sample(11, 1);
    reward(11, 80);

    assertThat(taskOf(ready())).isEqualTo(11);
    reward(10, 80);
    assertThat(taskOf(ready())).isEqualTo(11);
    steps.updated(1);
    assertThat(taskOf(ready())).isEqualTo(10);
    assertThat(steps.size()).isEqualTo(1);
  }

  @Test
  void only_steps_of_an_older_policy_are_off_policy() {
    sample(1, 0, 2.0, 4.0);
    reward(1, 80, 80);

    assertThat(steps.ready(1, none, 7).orElseThrow().results().offPolicy()).isEmpty();
    Ready later = steps.ready(1, none, 9).orElseThrow();
    assertThat(later.staleness()).isEqualTo(2);
    assertThat(later.results().offPolicy())
        .contains(new Results.OffPolicy(List.of(-4.0, -8.0), 1.5));
  }

  @Test
  void the_next_step_is_dropped_if_it_is_too_old() {
    steps = steps(Schedule.OVERLAPPED);
    sample(7, 1, 0, 0.0);
    sample(7, 2, 1, 0.0);
    sample(9, 3, 2, 0.0);
    reward(3, 80);
    reward(1, 80);
    assertThat(steps.dropStale(13)).isEmpty();

    steps.updated(1);

    assertThat(steps.dropStale(12)).isEmpty();
    assertThat(steps.dropStale(13)).extracting(stale -> stale.task().id()).containsExactly(1L);
    assertThat(steps.ready(1, none, 13)).isEmpty();
    assertThat(steps.openTasks()).extracting(Task::id).containsExactly(2L);
    reward(2, 80);
    assertThat(steps.dropStale(13)).extracting(StaleStep::staleness).containsExactly(6L);
    assertThat(steps.size()).isZero();
  }

  private static long taskOf(Ready ready) {
    // the cells of task n are numbered from 10 * n
    for (long task = 0; ; task++) {
      if (Cells.cells(10 * task, 1).get(0).equals(ready.results().architectures().get(0))) {
        return task;
      }
    }
  }

  private void sample(long task, long step) {
    sample(task, step, 0.0);
  }

  private void sample(long task, long step, Double... entropies) {
    sample(7, task, step, entropies);
  }

  private void sample(long drawnBy, long task, long step, Double... entropies) {
    var cells = Cells.cells(10 * task, entropies.length);
    steps.sampled(
        new Task.Evaluation(task, cells, drawnBy, step),
        new SearchEvent.StepSampled(
            drawnBy,
            cells,
            List.of(entropies),
            Arrays.stream(entropies).map(h -> -2 * h).toList(),
            List.of()));
  }

  private List<Trial> reward(long task, double... perplexities) {
    List<Report> reports = ScriptedSearch.evaluated(perplexities).reports();
    return steps.rewarded(
        9, new SearchEvent.RewardAccepted(task, "w", new Outcome.Evaluated(reports, 100, 21)));
  }

  private Ready ready() {
    return steps.ready(1, none, 7).orElseThrow();
  }
}
