package org.actornas.controller.schedule;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.actornas.controller.finals.Derivation;
import org.actornas.controller.finals.FinalStage;
import org.actornas.controller.finals.Retraining;
import org.actornas.controller.task.Effects;
import org.actornas.controller.task.FinalsRules;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Stage;
import org.actornas.controller.task.Subject;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.ResultRules;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.Variants;
import org.actornas.runs.results.PolicyUpdate;
import org.junit.jupiter.api.Test;

/** A further stage before the trials of a search. */
class StageSequenceTest {

  private static final SearchSettings SETTINGS =
      SmallSchedule.of(1, 1, 1, 1, new SearchSettings.Candidates(1, 1, 0)).ofOneModel();

  private static final List<Architecture> MODEL = List.of(Architecture.of(1));

  private static final Subject SUBJECT =
      new Subject(
          Objectives.REWARD,
          id -> new StreamCursor(id, 0, new float[0]),
          OptionalDouble.empty(),
          Optional.empty(),
          List.of(),
          ResultRules.USUAL,
          new FinalsRules(new FinalsPlan.Limits(1, 0.2f, 8, 1000), Variants.NONE));

  /** Leases two tasks. */
  private static final class Calibration implements Stage {

    private final List<Task> open = new ArrayList<>();

    @Override
    public Phase firstPhase() {
      return Phase.SHARED;
    }

    @Override
    public List<Task> begin(List<Trial> candidates, long firstTask) {
      open.add(new Task.Scoring(firstTask, MODEL, 0));
      open.add(new Task.Scoring(firstTask + 1, MODEL, 0));
      return openTasks();
    }

    @Override
    public Optional<Effects> apply(SearchEvent event, int epoch, long firstTask) {
      return event instanceof SearchEvent.CandidatesScored result
              && open.removeIf(task -> task.id() == result.taskId())
          ? Optional.of(Effects.NONE)
          : Optional.empty();
    }

    @Override
    public List<Task> openTasks() {
      return List.copyOf(open);
    }

    @Override
    public Count count() {
      return new Count(2 - open.size(), 2);
    }
  }

  private static final class Search {

    final SearchProgress progress =
        new SearchProgress(SETTINGS, false, 0, SUBJECT, Optional.empty());
    final FixedWeightsSearch loop =
        new FixedWeightsSearch(
            progress, SUBJECT, new FinalStage.Terms(25, List.of()), ScheduleLog.NONE);
    final Derivation derivation = new Derivation(SETTINGS.candidates(), loop::sampleCandidates);
    final StageSequence stages =
        new StageSequence(progress, List.of(new Calibration(), loop, derivation));

    Search finishingTask() {
      Outcome outcome = Outcome.Evaluated.of(List.of(Report.of(1, List.of())));
      stages.apply(SearchEvent.ofResult(stages.openTasks().getFirst(), "worker", outcome));
      return this;
    }

    Effects sampleStep() {
      return stages.apply(
          new SearchEvent.StepSampled(0, MODEL, List.of(1.0), List.of(-1.0), List.of()));
    }

    Search resumed() {
      Search next = new Search();
      SearchSnapshot saved =
          progress.snapshot(
              derivation.snapshot(), new Retraining.Snapshot(List.of(), 0), Optional.empty());
      next.progress.restore(saved, List.of());
      next.loop.restore(saved, List.of());
      next.stages.resume();
      return next;
    }
  }

  @Test
  void a_stage_has_its_turn_when_the_earlier_one_is_done() {
    Search search = new Search().finishingTask();
    assertThat(search.progress.phase()).isEqualTo(Phase.SHARED);
    assertThatIllegalStateException().isThrownBy(search::sampleStep);

    search.finishingTask();
    assertThat(search.progress.phase()).isEqualTo(Phase.CONTROLLER);
    assertThat(search.sampleStep().tasks()).extracting(Task::id).containsExactly(2L);

    PolicyUpdate update =
        new PolicyUpdate(PolicyUpdate.Outcome.APPLIED, 0, OptionalDouble.empty(), 1, 0);
    search.finishingTask().stages.apply(new SearchEvent.PolicyUpdated(update, 1, 1));
    search.stages.apply(new SearchEvent.EpochEnded());
    assertThat(search.progress.phase()).isEqualTo(Phase.DERIVATION);

    search.stages.apply(new SearchEvent.CandidatesSampled(1, MODEL, List.of(1.0)));
    assertThat(search.finishingTask().stages.current()).isEmpty();
    assertThat(search.progress.phase()).isEqualTo(Phase.DONE);
    assertThat(search.stages.candidates()).extracting(Trial::architecture).isEqualTo(MODEL);
  }

  @Test
  void an_unfinished_stage_before_the_epochs_begins_again_after_a_resume() {
    Search resumed = new Search().finishingTask().resumed();

    assertThat(resumed.stages.openTasks()).extracting(Task::id).containsExactly(0L, 1L);
    assertThat(resumed.finishingTask().finishingTask().progress.phase())
        .isEqualTo(Phase.CONTROLLER);
  }

  @Test
  void a_finished_stage_before_the_epochs_is_not_repeated_after_a_resume() {
    Search resumed = new Search().finishingTask().finishingTask().resumed();

    assertThat(resumed.stages.openTasks()).isEmpty();
    assertThat(resumed.stages.current()).containsSame(resumed.loop);
  }
}
