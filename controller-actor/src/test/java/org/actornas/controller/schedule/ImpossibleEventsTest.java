package org.actornas.controller.schedule;

import static org.actornas.controller.schedule.ScriptedSearch.CELLS;
import static org.actornas.controller.schedule.ScriptedSearch.MINIBATCHES;
import static org.actornas.controller.schedule.ScriptedSearch.evaluated;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.actornas.controller.Cells;
import org.actornas.controller.finals.Retraining;
import org.actornas.controller.task.Next;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Task;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.runs.plan.Asynchrony;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.Schedule;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.results.PolicyUpdate;
import org.junit.jupiter.api.Test;

/** Events that {@link SearchSchedule} rejects. */
class ImpossibleEventsTest {
  @Test
  void an_event_of_another_phase_is_rejected_and_changes_nothing() {
    for (Phase phase : EnumSet.complementOf(EnumSet.of(Phase.OVERLAPPED))) {
      SearchSettings settings =
          ScriptedSearch.settings(2, new Asynchrony(Schedule.ALTERNATING, 0, 0, 2), 1);
      ScriptedSearch search =
          new ScriptedSearch(
                  ScriptedSearch.state(settings, true, Optional.of(new FinalsPlan(2, 50, 900, 50))),
                  1)
              .playTo(phase);
      Next next = search.state.next(() -> true);
      for (SearchEvent event : eventsOutside(phase)) {
        assertThatThrownBy(() -> search.state.apply(event))
            .as("%s in %s", event, phase)
            .isInstanceOf(IllegalStateException.class)
            .hasMessageContaining(phase.name());
      }
      assertThat(search.state.next(() -> true)).isEqualTo(next);
    }
  }

  @Test
  void nothing_is_planned_twice() {
    ScriptedSearch search = ScriptedSearch.of(0, false, 1);
    search.step();
    assertRejected(search, search.events.get(0));

    search.playTo(Phase.CONTROLLER);
    search.step();
    assertRejected(search, search.events.get(search.events.size() - 1));

    search.playTo(Phase.DERIVATION);
    search.step();
    assertRejected(search, search.events.get(search.events.size() - 1));
  }

  @Test
  void a_result_of_a_task_that_is_not_open_is_rejected() {
    ScriptedSearch search = ScriptedSearch.of(0, false, 1);
    search.step();
    SearchEvent done = search.finish(search.state.openTasks().get(0));
    assertRejected(search, done);

    search.playTo(Phase.DERIVATION);
    assertRejected(search, new SearchEvent.CandidatesScored(0, "w", evaluated(50)));
  }

  @Test
  void no_update_comes_before_its_rewards() {
    ScriptedSearch search = ScriptedSearch.of(0, false, 1).playTo(Phase.CONTROLLER);
    search.step();

    assertRejected(search, updated());
  }

  private static void assertRejected(ScriptedSearch search, SearchEvent event) {
    List<Task> open = search.state.openTasks();

    assertThatThrownBy(() -> search.state.apply(event)).isInstanceOf(IllegalStateException.class);
    assertThat(search.state.openTasks()).isEqualTo(open);
  }

  private static List<SearchEvent> eventsOutside(Phase phase) {
    List<SearchEvent> events = new ArrayList<>();
    if (phase != Phase.SHARED) {
      events.add(new SearchEvent.TrainingSampled(Cells.cells(0, MINIBATCHES), 2));
      events.add(
          new SearchEvent.TrainingDone(
              0, "w", new Outcome.Trained(4, 2, 0, new StreamCursor(0, 20, new float[0]))));
    }
    if (phase != Phase.CONTROLLER) {
      events.add(
          new SearchEvent.StepSampled(
              0, Cells.cells(0, CELLS), List.of(1.0, 1.0), List.of(-1.0, -1.0), List.of()));
      events.add(new SearchEvent.RewardAccepted(0, "w", evaluated(50, 60)));
      events.add(updated());
    }
    if (phase != Phase.MEMORY) {
      events.add(new SearchEvent.MemoryStored(3, 3));
    }
    if (phase != Phase.EPOCH_END) {
      events.add(new SearchEvent.EpochEnded());
    }
    if (phase != Phase.DERIVATION) {
      events.add(new SearchEvent.CandidatesSampled(0, Cells.cells(0, 1), List.of(1.0)));
      events.add(new SearchEvent.CandidatesScored(0, "w", evaluated(50)));
    }
    if (phase != Phase.RETRAINING) {
      Trial candidate = Trial.of(0, Cells.cells(0, 1).get(0), evaluated(50).reports().get(0));
      events.add(
          SearchEvent.ofResult(new Retraining.Chosen(0, candidate).task(), "w", evaluated(50)));
    }
    return events;
  }

  private static SearchEvent updated() {
    return new SearchEvent.PolicyUpdated(
        new PolicyUpdate(PolicyUpdate.Outcome.APPLIED, 1, OptionalDouble.empty(), 3, 1), 1, 1);
  }
}
