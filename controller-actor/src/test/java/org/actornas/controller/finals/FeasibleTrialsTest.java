package org.actornas.controller.finals;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.junit.jupiter.api.Test;

class FeasibleTrialsTest {
  private static final List<Objective> SIZE =
      List.of(new Objective("size", Objective.Goal.MIN, -1));
  private static final List<Constraint> BAND = List.of(new Constraint("size", 2, 6));

  /** Trial i has the size i and the reward i, and runs twice. */
  private static List<Integer> best(
      List<Objective> others, List<Constraint> constraints, List<Double> bounds, int count) {
    FeasibleTrials trials =
        new FeasibleTrials(
            new Objectives(Objective.REWARD, Objectives.Span.STAGE, others, constraints),
            bounds,
            false);
    trials.add(
        IntStream.range(0, 20)
            .mapToObj(
                i ->
                    Trial.of(
                        i,
                        Architecture.of(i % 10),
                        Report.of(i % 10, List.of(new Report.NamedNumber("size", i % 10)))))
            .toList());
    return trials.best(count).stream().map(one -> one.decision(0)).toList();
  }

  @Test
  void the_best_distinct_trials_within_the_constraints_are_kept() {
    assertThat(best(List.of(), BAND, List.of(), 9)).containsExactly(6, 5, 4, 3, 2);
  }

  @Test
  void a_front_keeps_both_ends() {
    assertThat(best(SIZE, BAND, List.of(), 3)).containsExactly(6, 4, 2);
  }

  @Test
  void each_bound_of_the_finals_keeps_a_trial() {
    assertThat(best(SIZE, List.of(), List.of(-1.0, 1.0, 7.5), 1)).containsExactly(1, 7);
  }

  @Test
  void a_search_without_bounds_keeps_none() {
    assertThat(best(SIZE, List.of(), List.of(), 5)).isEmpty();
  }
}
