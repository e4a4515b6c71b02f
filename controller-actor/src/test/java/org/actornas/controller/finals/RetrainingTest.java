package org.actornas.controller.finals;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import java.util.ArrayList;
import java.util.List;
import org.actornas.controller.schedule.ScriptedSearch;
import org.actornas.controller.schedule.SearchSchedule;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.plan.Asynchrony;
import org.actornas.runs.plan.Schedule;
import org.actornas.runs.plan.SearchSettings;
import org.junit.jupiter.api.Test;

class RetrainingTest {
  private static final Asynchrony IN_ORDER = new Asynchrony(Schedule.ALTERNATING, 0, 0, 2);

  @Test
  void the_best_the_worst_and_evenly_spaced_ranks_between_are_chosen() {
    List<Trial> candidates = new ArrayList<>();
    for (int i = 0; i < 9; i++) {
      candidates.add(candidate(i, 50 - i)); // the last candidate is the best
    }

    assertThat(choose(candidates, 3))
        .extracting(Objectives.PERPLEXITY::of)
        .containsExactly(42.0, 46.0, 50.0);
  }

  @Test
  void the_best_is_chosen_if_only_one_is_wanted() {
    assertThat(choose(List.of(candidate(0, 50), candidate(1, 40)), 1))
        .extracting(Objectives.PERPLEXITY::of)
        .containsExactly(40.0);
  }

  @Test
  void duplicates_are_left_out() {
    assertThat(choose(List.of(candidate(0, 50), candidate(0, 50)), 2)).hasSize(1);
  }

  @Test
  void cells_without_a_finite_perplexity_are_left_out() {
    List<Trial> candidates =
        List.of(candidate(0, Double.NaN), candidate(1, Double.POSITIVE_INFINITY), candidate(2, 40));

    assertThat(choose(candidates, 3)).extracting(Objectives.PERPLEXITY::of).containsExactly(40.0);
  }

  @Test
  void no_cell_is_chosen_if_none_is_wanted() {
    assertThat(choose(List.of(candidate(0, 50)), 0)).isEmpty();
  }

  @Test
  void a_search_ends_when_the_chosen_candidates_are_trained_from_scratch() {
    SearchSettings settings = ScriptedSearch.settings(1, IN_ORDER, 2);
    ScriptedSearch search =
        new ScriptedSearch(ScriptedSearch.state(settings, false), 1).playTo(Phase.RETRAINING);
    List<Task> trainings = search.state.openTasks();

    search.finish(trainings.get(1));
    SearchSchedule restored = ScriptedSearch.state(settings, false);
    restored.restore(search.snapshot(), List.of());
    Trial line = search.history.get(search.history.size() - 1);

    assertThat(trainings).hasSize(2).hasOnlyElementsOfType(Task.ModelTraining.class);
    assertThat(restored.openTasks()).containsExactly(trainings.get(0));
    assertThat(restored.standing())
        .extracting(now -> now.phase(), now -> now.done(), now -> now.total())
        .containsExactly("retraining", 1, 2);
    assertThat(line.stage()).isEqualTo(Phase.RETRAINING);
    assertThat(search.state.scored())
        .extracting(Trial::step, Trial::architecture)
        .contains(tuple(line.step(), line.architecture()));
    assertThat(search.play().state.phase()).isEqualTo(Phase.DONE);
  }

  private static List<Trial> choose(List<Trial> candidates, int count) {
    return Retraining.choose(Objectives.PERPLEXITY.rank(candidates), count);
  }

  /** One of the 16 cells with two nodes. */
  private static Trial candidate(int i, double perplexity) {
    return new Trial(
        new Trial.Position(Phase.DERIVATION, 1, i),
        Architecture.of(i / 4, 0, i % 4),
        Objective.PERPLEXITY.report(perplexity, 0),
        new Trial.Origin(1, "w", 0, 0));
  }
}
