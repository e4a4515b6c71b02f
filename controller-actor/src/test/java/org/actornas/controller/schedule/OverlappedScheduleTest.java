package org.actornas.controller.schedule;

import static org.actornas.controller.schedule.ScriptedSearch.CANDIDATES;
import static org.actornas.controller.schedule.ScriptedSearch.CELLS;
import static org.actornas.controller.schedule.ScriptedSearch.EPOCHS;
import static org.actornas.controller.schedule.ScriptedSearch.MINIBATCHES;
import static org.actornas.controller.schedule.ScriptedSearch.STEPS;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.actornas.controller.task.Next;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Task;
import org.actornas.protocol.trial.Phase;
import org.actornas.runs.plan.Asynchrony;
import org.actornas.runs.plan.Schedule;
import org.actornas.runs.results.EpochSummary;
import org.actornas.runs.results.Metric;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@link SearchSchedule} when training and evaluation overlap. */
class OverlappedScheduleTest {
  private static ScriptedSearch search(int lag, int maxStaleness, long seed) {
    Asynchrony asynchrony = new Asynchrony(Schedule.OVERLAPPED, lag, maxStaleness, 2);
    return new ScriptedSearch(
        ScriptedSearch.state(ScriptedSearch.settings(asynchrony), true), seed);
  }

  @Test
  void training_and_controller_steps_share_a_phase() {
    ScriptedSearch search = search(1, 9, 1);
    Set<Phase> phases = new HashSet<>();
    boolean both = false;
    while (search.state.phase() != Phase.DONE) {
      phases.add(search.state.phase());
      both |=
          search.state.openTasks().stream().anyMatch(Task.Training.class::isInstance)
              && search.state.openTasks().stream().anyMatch(Task.Evaluation.class::isInstance);
      search.step();
    }

    assertThat(phases)
        .containsExactlyInAnyOrder(
            Phase.OVERLAPPED, Phase.MEMORY, Phase.EPOCH_END, Phase.DERIVATION);
    assertThat(both).isTrue();
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 3})
  void every_epoch_trains_and_learns_as_much_as_asked(int lag) {
    for (long seed = 0; seed < 20; seed++) {
      ScriptedSearch search = search(lag, 50, seed).play();

      assertThat(search.epochs).hasSize(EPOCHS);
      for (EpochSummary epoch : search.epochs) {
        assertThat(epoch.training().minibatches()).isEqualTo(MINIBATCHES);
        assertThat(epoch.training().loss()).isEqualTo(4);
        assertThat(Metric.EVALUATIONS.of(epoch)).isEqualTo(STEPS * CELLS);
        assertThat(epoch.policy().version()).isEqualTo((long) STEPS * epoch.epoch());
      }
      assertThat(search.tasks(Task.Training.class)).hasSize(3 * EPOCHS);
      assertThat(search.tasks(Task.Training.class))
          .extracting(Task.Training::learningRate)
          .isEqualTo(
              ScriptedSearch.of(0, true, 1).play().tasks(Task.Training.class).stream()
                  .map(Task.Training::learningRate)
                  .toList());
      assertThat(search.state.scored()).hasSize(CANDIDATES);
    }
  }

  @Test
  void steps_are_spread_over_the_training() {
    for (long seed = 0; seed < 20; seed++) {
      ScriptedSearch search = search(STEPS, 50, seed);
      while (search.state.phase() == Phase.OVERLAPPED) {
        search.step();
        long trained =
            search.events(SearchEvent.TrainingDone.class).stream()
                .filter(done -> done.taskId() < 3)
                .mapToLong(done -> done.outcome().minibatches())
                .sum();
        assertThat(search.events(SearchEvent.StepSampled.class))
            .hasSizeLessThanOrEqualTo((int) (1 + STEPS * trained / MINIBATCHES));
      }
    }
  }

  @Test
  void two_workers_always_find_work_before_the_last_epoch() {
    for (int lag = 1; lag < 5; lag++) {
      ScriptedSearch search = search(lag, 50, 1);
      List<Task> leased = new ArrayList<>();
      while (search.state.epoch() < EPOCHS) {
        if (!(search.state.next(() -> true) instanceof Next.Wait)) {
          search.step();
        } else if (leased.size() < 2) {
          Optional<Task> next = waiting(search.state, leased);
          assertThat(next).as("work for an idle worker").isPresent();
          search.workFor(next.get());
          leased.add(next.get());
        } else {
          // evaluations finish first, because they are short; training tasks finish in lease order
          Task done =
              leased.stream()
                  .filter(Task.Evaluation.class::isInstance)
                  .findFirst()
                  .orElse(leased.get(0));
          leased.remove(done);
          search.finish(done);
        }
      }
    }
  }

  private static Optional<Task> waiting(SearchSchedule state, List<Task> leased) {
    return state.openTasks().stream()
        .filter(task -> !leased.contains(task))
        .min(Comparator.comparing(task -> !(task instanceof Task.Evaluation)));
  }

  @Test
  void training_is_planned_one_epoch_ahead_at_most() {
    ScriptedSearch search = search(0, 50, 3);
    while (search.state.phase() != Phase.DERIVATION) {
      search.step();
      assertThat(search.events(SearchEvent.TrainingSampled.class))
          .hasSizeLessThanOrEqualTo(Math.min(EPOCHS, search.state.epoch() + 1));
    }
  }

  @Test
  void a_step_that_is_too_late_is_dropped_and_replaced() {
    int stale = 0;
    for (long seed = 0; seed < 50; seed++) {
      ScriptedSearch search = search(2, 2, seed).play();

      int given =
          search.epochs.stream().mapToInt(epoch -> Metric.STALE_STEPS.of(epoch).intValue()).sum();
      stale += given;
      assertThat(search.events(SearchEvent.PolicyUpdated.class)).hasSize(STEPS * EPOCHS);
      assertThat(search.events(SearchEvent.StepSampled.class)).hasSize(STEPS * EPOCHS + given);
      assertThat(search.stale).hasSize(given).allMatch(late -> late.staleness() == 3);
      assertThat(search.state.progress().policy().baseline().rewards()).isEqualTo(STEPS * EPOCHS);
    }
    assertThat(stale).isPositive();
  }

  @Test
  void a_search_can_be_restored_at_any_moment() {
    for (long seed = 0; seed < 5; seed++) {
      ScriptedSearch search = search(2, 2, seed);
      for (int steps = 0; search.state.phase() != Phase.DONE; steps++) {
        search = search(2, 2, seed);
        for (int step = 0; step < steps; step++) {
          search.step();
        }
        SearchSchedule restored = search(2, 2, seed).state;
        restored.restore(search.state.snapshot(), List.of());
        Phase phase = search.state.phase();

        ScriptedSearch after = search.with(restored, seed).play();
        ScriptedSearch live = search.with(search.state, seed).play();

        assertThat(after.events).as("after %d steps", steps).isEqualTo(live.events);
        assertThat(after.state.snapshot()).isEqualTo(live.state.snapshot());
        if (phase != Phase.DONE) {
          search = search(2, 2, seed);
        }
      }
    }
  }
}
