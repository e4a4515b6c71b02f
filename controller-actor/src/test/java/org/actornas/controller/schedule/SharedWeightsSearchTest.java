package org.actornas.controller.schedule;

import static org.actornas.controller.schedule.ScriptedSearch.CANDIDATES;
import static org.actornas.controller.schedule.ScriptedSearch.CELLS;
import static org.actornas.controller.schedule.ScriptedSearch.EPOCHS;
import static org.actornas.controller.schedule.ScriptedSearch.MINIBATCHES;
import static org.actornas.controller.schedule.ScriptedSearch.STEPS;
import static org.actornas.controller.schedule.ScriptedSearch.evaluated;
import static org.actornas.controller.schedule.ScriptedSearch.range;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.actornas.controller.task.Effects;
import org.actornas.controller.task.Next;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Task;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.actornas.runs.plan.Asynchrony;
import org.actornas.runs.plan.Schedule;
import org.actornas.runs.results.EpochSummary;
import org.actornas.runs.results.Metric;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SharedWeightsSearchTest {
  @Test
  void an_epoch_goes_through_its_phases_and_the_last_leads_to_the_derivation() {
    ScriptedSearch search = ScriptedSearch.of(0, true, 1);
    List<String> phases = new ArrayList<>();
    while (search.state.phase() != Phase.DONE) {
      String phase = search.state.epoch() + " " + search.state.phase().label();
      if (phases.isEmpty() || !phases.get(phases.size() - 1).equals(phase)) {
        phases.add(phase);
      }
      search.step();
    }

    assertThat(phases)
        .startsWith(
            "1 shared",
            "1 controller",
            "1 epoch-end",
            "2 shared",
            "2 controller",
            "2 memory",
            "2 epoch-end",
            "3 shared")
        .endsWith("6 memory", "6 epoch-end", "6 derivation")
        .hasSize(3 + 5 * 4 + 1);
    assertThat(search.state.next(() -> true)).isEqualTo(new Next.Finish());
  }

  @Test
  void shared_training_is_divided_into_leases() {
    ScriptedSearch search = ScriptedSearch.of(0, false, 1).play();

    List<Task.Training> tasks = search.tasks(Task.Training.class);

    assertThat(tasks).hasSize(3 * EPOCHS);
    assertThat(tasks.subList(0, 6))
        .extracting(Task.Training::firstStep)
        .containsExactly(0L, 2L, 4L, 5L, 7L, 9L);
    assertThat(tasks.subList(0, 3))
        .extracting(task -> task.architectures().size())
        .containsExactly(2, 2, 1);
    assertThat(tasks.subList(0, 3).stream().flatMap(task -> task.architectures().stream()))
        .containsExactlyElementsOf(
            search.events(SearchEvent.TrainingSampled.class).get(0).architectures());
  }

  @Test
  void the_learning_rate_decays_after_its_epoch() {
    ScriptedSearch search = ScriptedSearch.of(0, false, 1).play();

    assertThat(search.tasks(Task.Training.class))
        .extracting(Task.Training::learningRate)
        .containsExactly(
            20f, 20f, 20f, 20f, 20f, 20f, 10f, 10f, 10f, 5f, 5f, 5f, 2.5f, 2.5f, 2.5f, 1.25f, 1.25f,
            1.25f);
    assertThat(search.epochs)
        .extracting(EpochSummary::learningRate)
        .containsExactly(20.0, 20.0, 10.0, 5.0, 2.5, 1.25);
  }

  @Test
  void each_cell_has_its_own_counter() {
    ScriptedSearch search = ScriptedSearch.of(2, true, 1).play();
    long expected = 0;
    for (Next next : search.asked) {
      if (next instanceof Next.Sample sample) {
        assertThat(sample.firstCounter()).isEqualTo(expected);
        expected += sample.count();
      }
    }

    assertThat(expected).isGreaterThan((long) EPOCHS * (MINIBATCHES + STEPS * CELLS) + CANDIDATES);
  }

  @Test
  void tasks_are_numbered_from_0_in_the_order_of_planning() {
    ScriptedSearch search = ScriptedSearch.of(2, true, 1).play();

    assertThat(search.tasks)
        .extracting(Task::id)
        .containsExactlyElementsOf(range(search.tasks.size()));
  }

  @Test
  void each_epoch_has_its_own_numbers() {
    ScriptedSearch search = ScriptedSearch.of(1, true, 1).play();

    assertThat(search.epochs).extracting(EpochSummary::epoch).containsExactly(1, 2, 3, 4, 5, 6);
    for (EpochSummary epoch : search.epochs) {
      List<Trial> lines =
          search.history.stream()
              .filter(line -> line.stage() == Phase.CONTROLLER && line.epoch() == epoch.epoch())
              .toList();
      assertThat(lines).hasSize(STEPS * CELLS);
      assertThat(epoch.training().minibatches()).isEqualTo(MINIBATCHES);
      assertThat(epoch.training().loss()).isEqualTo(4);
      assertThat(Metric.EVALUATIONS.of(epoch)).isEqualTo(STEPS * CELLS);
      assertThat(Metric.MEAN_VALUE.of(epoch).doubleValue())
          .isCloseTo(
              lines.stream().mapToDouble(Objectives.PERPLEXITY::of).average().orElseThrow(),
              within(1e-9));
      assertThat(epoch.bestValue())
          .isEqualTo(lines.stream().mapToDouble(Objectives.PERPLEXITY::of).min().orElseThrow());
      assertThat(epoch.policy().version()).isEqualTo((long) STEPS * epoch.epoch());
    }
  }

  @Test
  void the_derivation_scores_every_candidate_and_takes_the_best() {
    ScriptedSearch search = ScriptedSearch.of(0, false, 5).play();
    SearchEvent.CandidatesSampled drawn = search.events(SearchEvent.CandidatesSampled.class).get(0);

    List<Trial> scored = search.state.scored();

    assertThat(drawn.policyVersion()).isEqualTo(STEPS * EPOCHS);
    assertThat(scored).hasSize(CANDIDATES);
    assertThat(scored)
        .allSatisfy(
            line -> {
              int candidate = (int) line.step();
              assertThat(line.stage()).isEqualTo(Phase.DERIVATION);
              assertThat(line.architecture()).isEqualTo(drawn.architectures().get(candidate));
              assertThat(line.origin().entropy()).isEqualTo(drawn.entropies().get(candidate));
              assertThat(line.reward()).isZero();
            });
    assertThat(scored)
        .extracting(Trial::step)
        .containsExactlyInAnyOrderElementsOf(range(CANDIDATES));
    assertThat(search.history).endsWith(scored.toArray(new Trial[0]));
    assertThat(search.state.best())
        .contains(
            scored.stream()
                .min(Comparator.comparingDouble(Objectives.PERPLEXITY::of))
                .orElseThrow());
  }

  @Test
  void candidates_race_in_tasks_of_the_chosen_size() {
    ScriptedSearch search = ScriptedSearch.of(0, false, 5).playTo(Phase.DERIVATION);
    search.step();
    SearchSchedule state = search.state;
    List<Task> races = state.openTasks();

    Effects second =
        state.apply(
            new SearchEvent.CandidatesScored(races.get(1).id(), "w", evaluated(50, 40, 60)));

    assertThat(races).extracting(task -> task.architectures().size()).containsExactly(3, 3, 1);
    assertThat(second.history())
        .extracting(Trial::step, Objectives.PERPLEXITY::of)
        .containsExactly(tuple(3L, 50.0), tuple(4L, 40.0), tuple(5L, 60.0));
    assertThat(state.best().orElseThrow().architecture())
        .isEqualTo(races.get(1).architectures().get(1));
    SearchSchedule restored = ScriptedSearch.state(0, false);
    restored.restore(state.snapshot(), List.of());
    assertThat(restored.openTasks()).containsExactly(races.get(0), races.get(2));
  }

  @Test
  void of_equal_candidates_the_one_drawn_first_is_the_best() {
    ScriptedSearch search = ScriptedSearch.of(0, false, 5).playTo(Phase.DERIVATION);
    search.step();
    List<Task> reversed = new ArrayList<>(search.state.openTasks());
    reversed.sort(Comparator.comparingLong(Task::id).reversed());
    for (Task task : reversed) {
      double[] equal = task.architectures().stream().mapToDouble(cell -> 50).toArray();
      search.state.apply(new SearchEvent.CandidatesScored(task.id(), "w", evaluated(equal)));
    }

    assertThat(search.state.best().orElseThrow().step()).isZero();
  }

  @Test
  void before_the_derivation_the_best_is_that_of_the_last_epoch_that_evaluated_a_cell() {
    ScriptedSearch search = ScriptedSearch.of(0, false, 1);
    assertThat(search.state.best()).isEmpty();

    search.playTo(Phase.EPOCH_END);

    assertThat(Objectives.PERPLEXITY.of(search.state.best().orElseThrow()))
        .isEqualTo(
            search.history.stream().mapToDouble(Objectives.PERPLEXITY::of).min().orElseThrow());
    Trial best = search.state.best().orElseThrow();
    search.playTo(Phase.SHARED);
    assertThat(search.state.best()).contains(best);
    search.playTo(Phase.EPOCH_END);
    assertThat(search.state.best().orElseThrow().epoch()).isEqualTo(2);
  }

  @Test
  void a_cell_with_a_nan_perplexity_is_the_best_only_if_it_is_the_only_one() {
    ScriptedSearch search = ScriptedSearch.of(1, false, 1).playTo(Phase.CONTROLLER);
    search.step();
    search.step();
    List<Task> open = search.state.openTasks();

    search.state.apply(
        new SearchEvent.RewardAccepted(open.get(0).id(), "w", evaluated(Double.NaN, Double.NaN)));
    assertThat(Objectives.PERPLEXITY.of(search.state.best().orElseThrow())).isNaN();
    search.state.apply(new SearchEvent.RewardAccepted(open.get(1).id(), "w", evaluated(90, 80)));

    assertThat(Objectives.PERPLEXITY.of(search.state.best().orElseThrow())).isEqualTo(80);
    assertThat(Metric.BEST_VALUE.of(search.state.standing()).doubleValue()).isEqualTo(80);
  }

  @Test
  void a_lease_has_everything_that_its_task_needs() {
    ScriptedSearch search = ScriptedSearch.of(0, false, 1);
    search.step();
    Task first = search.state.openTasks().get(0);
    assertThat(search.state.workFor(first, false, false))
        .isEqualTo(
            new Work.TrainShared(
                first.architectures(), new StreamCursor(0, 0, new float[0]), 20f, 0))
        .isEqualTo(search.state.workFor(first, false, false));

    search.playTo(Phase.CONTROLLER);
    search.step();
    Task step = search.state.openTasks().get(0);
    assertThat(search.state.workFor(step, false, false))
        .isEqualTo(new Work.Evaluate(step.architectures(), 0));

    search.playTo(Phase.DERIVATION);
    search.step();
    Task candidate = search.state.openTasks().get(0);
    assertThat(search.state.workFor(candidate, false, false))
        .isEqualTo(new Work.Score(candidate.architectures()));
  }

  @Test
  void shared_training_continues_where_the_lease_before_the_last_one_ended() {
    ScriptedSearch search = ScriptedSearch.of(0, false, 1);
    search.step();
    SearchEvent done = search.finish(search.state.openTasks().get(0));

    List<Task> open = search.state.openTasks();
    search.workFor(open.get(0));
    Work next = search.state.workFor(open.get(1), false, false);

    assertThat(((Work.TrainShared) next).cursor())
        .isEqualTo(((SearchEvent.TrainingDone) done).outcome().next().withoutCarry());
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
  void a_snapshot_after_any_event_gives_an_equal_state(long seed) {
    int lag = (int) (seed % 3);
    boolean usesMemory = seed % 2 == 0;
    ScriptedSearch search = ScriptedSearch.of(lag, usesMemory, seed);
    while (search.state.phase() != Phase.DONE) {
      search.step();
      SearchSchedule restored = ScriptedSearch.state(lag, usesMemory);

      restored.restore(search.state.snapshot(), List.of());

      assertThat(restored.snapshot()).isEqualTo(search.state.snapshot());
      assertThat(restored.next(() -> true)).isEqualTo(search.state.next(() -> true));
      assertThat(restored.openTasks()).isEqualTo(search.state.openTasks());
      assertThat(restored.standing()).isEqualTo(search.state.standing());
    }
  }

  @ParameterizedTest
  @CsvSource({"ALTERNATING, DERIVATION", "ALTERNATING, DONE", "OVERLAPPED, DONE"})
  void a_search_that_ended_continues_if_it_gets_more_epochs(Schedule schedule, Phase end) {
    Asynchrony asynchrony = new Asynchrony(schedule, 1, 1, 2);
    ScriptedSearch ended =
        new ScriptedSearch(
                ScriptedSearch.state(ScriptedSearch.settings(EPOCHS, asynchrony), true), 1)
            .playTo(end);
    SearchSchedule longer =
        ScriptedSearch.state(ScriptedSearch.settings(EPOCHS + 2, asynchrony), true);

    longer.restore(ended.state.snapshot(), List.of());
    ScriptedSearch extended = ended.with(longer, 1).play();

    assertThat(extended.epochs)
        .extracting(EpochSummary::epoch)
        .containsExactly(EPOCHS + 1, EPOCHS + 2);
    assertThat(extended.state.scored())
        .hasSize(CANDIDATES)
        .extracting(Trial::epoch)
        .containsOnly(EPOCHS + 2);
  }

  @Test
  void the_progress_is_that_of_the_phase() {
    ScriptedSearch search = ScriptedSearch.of(0, true, 1);
    search.step();
    assertThat(search.state.standing().phase()).isEqualTo("shared");
    assertThat(search.state.standing().done()).isZero();
    assertThat(search.state.standing().trainLoss()).isNaN();

    search.finish(search.state.openTasks().get(0));
    assertThat(search.state.standing().done()).isEqualTo(2);
    assertThat(search.state.standing().total()).isEqualTo(MINIBATCHES);
    assertThat(search.state.standing().trainLoss()).isEqualTo(4);

    search.playTo(Phase.DERIVATION);
    search.step();
    search.step();
    assertThat(search.state.standing().phase()).isEqualTo("derivation");
    assertThat(search.state.standing().done()).isEqualTo(3);
    assertThat(search.state.standing().total()).isEqualTo(CANDIDATES);
    assertThat(Metric.BUFFER_SIZE.of(search.state.standing())).isEqualTo(7);
    assertThat(search.state.standing().bufferCapacity()).isEqualTo(7);
  }

  @Test
  void the_status_has_a_number_for_each_of_its_metrics() {
    Standing standing = ScriptedSearch.state(ScriptedSearch.settings(0), true).standing();

    assertThat(standing.metrics())
        .extracting(Report.NamedNumber::name)
        .containsExactly(
            "mean_perplexity",
            "best_perplexity",
            "mean_entropy",
            "mean_reward",
            "baseline",
            "reconstruction_loss",
            "buffer_size",
            "policy_loss");
    assertThat(Metric.byKey(standing)).containsEntry("buffer_size", 0);
  }
}
