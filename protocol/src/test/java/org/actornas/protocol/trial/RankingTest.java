package org.actornas.protocol.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.work.Report;
import org.junit.jupiter.api.Test;

class RankingTest {
  private final Ranking ranking = new Ranking(Objectives.REWARD);

  private Ranking.Entry add(long step, int architecture, Report report) {
    return ranking.add(Trial.of(step, Architecture.of(architecture), report));
  }

  private static Report loss(double loss) {
    return Report.of(-loss, List.of(new Report.NamedNumber("loss", loss)));
  }

  private List<Integer> order() {
    return ranking.best(10).stream().map(entry -> entry.architecture().decision(0)).toList();
  }

  @Test
  void complete_results_come_first_and_then_those_that_passed_more_rungs() {
    add(0, 0, loss(0.1).asLast());
    add(1, 1, loss(0.2).promoted(1).asLast());
    add(2, 2, Report.failed("exit code 1").promoted(2).asLast());
    add(3, 3, loss(0.9));
    add(4, 4, loss(0.8).promoted(2));

    assertThat(order()).containsExactly(4, 3, 1, 0);
    assertThat(ranking.all()).hasSize(5);
  }

  @Test
  void repeats_count_by_the_mean_of_the_complete_ones() {
    add(0, 0, loss(0.01).asLast());
    add(1, 0, loss(0.25));
    add(2, 1, loss(0.4));
    assertThat(order()).containsExactly(0, 1);

    add(3, 0, Report.failed("exit code 1"));
    Ranking.Entry noisy = add(4, 0, loss(0.75));

    assertThat(order()).containsExactly(1, 0);
    assertThat(noisy)
        .isEqualTo(new Ranking.Entry(Trial.of(1, Architecture.of(0), loss(0.5)), 4, 2, false));
    assertThat(noisy.report().numbersByName()).isEqualTo(Map.of("loss", 0.5));
  }

  @Test
  void an_architecture_that_diverges_in_a_repeat_ranks_below_the_steady_ones() {
    add(0, 0, loss(0.4));
    add(0, 0, Report.failed("nan"));
    add(1, 1, loss(0.5));
    add(1, 1, loss(0.5));
    add(2, 2, loss(0.1).asLast());

    assertThat(order()).containsExactly(1, 0, 2);
  }

  @Test
  void a_mean_is_exact_for_equal_rewards_and_finite_for_huge_ones() {
    assertThat(Report.mean(List.of(loss(0.1), loss(0.1), loss(0.1))).reward()).isEqualTo(-0.1);
    assertThat(Report.mean(List.of(loss(1.7e308), loss(1.6e308))).reward()).isFinite();
  }

  @Test
  void of_equal_results_the_earlier_step_wins_in_any_order_of_arrival() {
    add(7, 0, loss(1));
    add(5, 1, loss(1));

    assertThat(order()).containsExactly(1, 0);
  }

  @Test
  void there_is_no_best_if_all_have_failed() {
    add(0, 0, Report.failed("exit code 1"));

    assertThat(ranking.best()).isEmpty();
  }
}
