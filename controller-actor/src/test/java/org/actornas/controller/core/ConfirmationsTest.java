package org.actornas.controller.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Collections;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.controller.schedule.Confirmations;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Constraint;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.plan.Budget;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ConfirmationsTest {
  private final Set<Architecture> seen = new HashSet<>();

  /** The first result of an architecture has so much luck that the order is reversed. */
  private final TableSearch search =
      DistinctSearchTest.random(one -> List.of(seen.add(one) ? 100 - truth(one) : truth(one)));

  private static double truth(Architecture one) {
    return DistinctSearchTest.sum(one).get(0);
  }

  private static Budget budget(int trials, int seconds, int patience, int confirmations) {
    return new Budget(
        trials, Duration.ofSeconds(seconds), OptionalDouble.empty(), true, patience, confirmations);
  }

  private static String kinds(TableSearch search) {
    return search.history.stream()
        .map(trial -> trial.confirms() ? "c" : ".")
        .collect(Collectors.joining());
  }

  @ParameterizedTest
  @CsvSource({"1, 99", "3, 99", "30, 99", "1, 1", "3, 1"})
  void the_last_trials_choose_the_winner_by_fresh_results(int workers, int betweenResumes) {
    search.workers = workers;
    search.budget = budget(30, 0, 0, 20);
    for (int resume = 0; resume <= 30; resume++) {
      search.play(search.history.size() + betweenResumes);
    }

    assertThat(kinds(search)).isEqualTo(".".repeat(10) + "c".repeat(20));
    List<Architecture> repeated = search.architectures().subList(10, 30);
    assertThat(Set.copyOf(repeated)).hasSize(5);
    assertThat(search.best().reward())
        .isEqualTo(repeated.stream().mapToDouble(ConfirmationsTest::truth).max().orElseThrow());
    assertThat(Collections.frequency(repeated, search.best().architecture())).isEqualTo(10);
  }

  @Test
  void an_extension_ends_with_confirmations_again() {
    for (int trials : new int[] {7, 13, 15}) {
      search.budget = budget(trials, 0, 0, 4);
      search.play();
    }
    assertThat(kinds(search)).isEqualTo("...cccc..cccccc");
  }

  @Test
  void confirmations_fit_into_a_budget_of_time() {
    search.pace = Duration.ofSeconds(1).toNanos();
    search.budget = budget(0, 12, 0, 4);
    assertThat(kinds(search.play())).isEqualTo(".......cccc");
  }

  @Test
  void confirmations_follow_an_exhausted_space_and_are_never_stopped() {
    TableSearch curves =
        DistinctSearchTest.random(one -> List.of(seen.add(one) ? truth(one) : -9, truth(one)));
    curves.budget = budget(500, 0, 0, 4);
    assertThat(kinds(curves.play())).isEqualTo(".".repeat(seen.size()) + "cccc");
    assertThat(curves.history)
        .filteredOn(Trial::confirms)
        .allMatch(trial -> trial.result().isComplete());
  }

  @Test
  void the_strategy_learns_the_rewards_at_the_rungs() {
    TableSearch curves = DistinctSearchTest.random(one -> List.of(1.0, 2.0, 3.0)).play(1);
    assertThat(curves.learned.get(0).early()).containsExactly(List.of(1.0, 2.0));
  }

  @Test
  void patience_counts_ties_and_failures_after_the_first_result_and_can_be_raised() {
    Iterator<Double> rewards =
        Stream.concat(
                Stream.of(Double.NaN, Double.NaN, Double.NaN, 1.0, 0.0, 2.0, Double.NaN),
                Stream.generate(() -> 2.0))
            .iterator();
    TableSearch patient = DistinctSearchTest.random(one -> List.of(rewards.next()));
    patient.budget = budget(0, 0, 3, 0);
    assertThat(patient.play().play().history).hasSize(9);
    patient.budget = budget(0, 0, 5, 2);
    assertThat(kinds(patient.play().play())).isEqualTo(".".repeat(11) + "cc");
  }

  @Test
  void the_next_best_takes_over_from_a_leader_that_breaks_a_constraint() {
    Objective size = new Objective("size", Objective.Goal.MIN, -1);
    Confirmations confirmations =
        new Confirmations(
            4,
            new Objectives(
                Objective.REWARD,
                Objectives.Span.SEARCH,
                List.of(),
                List.of(new Constraint("size", 0, 5))));
    confirmations.add(Trial.of(0, Architecture.of(0), size.report(5, 9)));
    confirmations.add(Trial.of(1, Architecture.of(1), size.report(1, 8)));
    confirmations.add(Trial.of(2, Architecture.of(0), size.report(6, 9)).asConfirmation());
    assertThat(confirmations.next(List.of())).contains(Architecture.of(1));
  }
}
