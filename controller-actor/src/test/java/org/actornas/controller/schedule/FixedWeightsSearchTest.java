package org.actornas.controller.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import org.actornas.controller.task.FinalsRules;
import org.actornas.controller.task.Next;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Subject;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.buffer.MemorySchedule;
import org.actornas.protocol.status.Remedy;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.runs.plan.Asynchrony;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.ResultRules;
import org.actornas.runs.plan.Schedule;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.Variants;
import org.actornas.runs.results.Effort;
import org.actornas.runs.results.PolicyUpdate;
import org.junit.jupiter.api.Test;

/** One epoch of trials on trained weights, as shrink has it. */
class FixedWeightsSearchTest {
  private final List<Trial> history = new ArrayList<>();
  private SearchSchedule schedule = schedule();

  private static SearchSchedule schedule() {
    SearchSettings settings =
        new SearchSettings(
            1,
            new SearchSettings.SharedPhase(0, 1, new SearchSettings.LearningRate(1, 1, 1), true, 0),
            new SearchSettings.ControllerPhase(100, 1, 80, 0.95f, OptionalInt.of(1), 12),
            new Asynchrony(Schedule.OVERLAPPED, 64, 64, 2),
            new MemorySchedule(1, 5, 10, 5, 2, 4),
            new SearchSettings.Candidates(1, 1, 0),
            new Budget(0, Duration.ZERO, OptionalDouble.empty(), false, 5, 0));
    Subject subject =
        new Subject(
            Objectives.REWARD,
            id -> new StreamCursor(id, 0, new float[0]),
            OptionalDouble.empty(),
            Optional.empty(),
            List.of(),
            new ResultRules(false, true, Optional.empty(), Remedy.DIVERGED_SUPERNET),
            new FinalsRules(new FinalsPlan.Limits(1, 0.2f, 8, 1000), Variants.NONE));
    return new SearchSchedule(settings, false, 0, subject, Optional.empty(), ScheduleLog.NONE);
  }

  private Task begin() {
    assertThat(schedule.next(() -> true)).isInstanceOf(Next.Sample.class);
    List<Architecture> drawn = List.of(Architecture.of(history.size()));
    long version = schedule.progress().policy().version();
    return schedule
        .apply(new SearchEvent.StepSampled(version, drawn, List.of(1.0), List.of(-1.0), List.of()))
        .tasks()
        .get(0);
  }

  private void finish(Task task, double reward) {
    Outcome outcome = Outcome.Evaluated.of(List.of(Report.of(reward, List.of())));
    history.addAll(schedule.apply(SearchEvent.ofResult(task, "worker", outcome)).history());
    PolicyUpdate update =
        new PolicyUpdate(PolicyUpdate.Outcome.APPLIED, 0, OptionalDouble.empty(), 1, 0);
    schedule.apply(new SearchEvent.PolicyUpdated(update, 1, 1));
    var _ = schedule.reviewBudget(Effort.NONE, 2);
  }

  @Test
  void only_an_idle_worker_gets_a_trial_and_none_waits_for_a_slow_one() {
    Task slow = begin();
    assertThat(schedule.next(() -> false)).isInstanceOf(Next.Wait.class);

    for (int trial = 0; trial < 50; trial++) {
      finish(begin(), trial);
    }

    assertThat(schedule.openTasks()).containsExactly(slow);
  }

  @Test
  void the_trials_end_when_the_patience_does_also_after_a_resume() {
    for (double reward : List.of(1, 0, 2, 0, 0, 0)) {
      finish(begin(), reward);
    }
    SearchSnapshot saved = schedule.snapshot();
    schedule = schedule();
    schedule.restore(saved, history);

    finish(begin(), 0);
    assertThat(schedule.phase()).isEqualTo(Phase.CONTROLLER);
    finish(begin(), 0);
    assertThat(schedule.phase()).isEqualTo(Phase.EPOCH_END);
  }
}
