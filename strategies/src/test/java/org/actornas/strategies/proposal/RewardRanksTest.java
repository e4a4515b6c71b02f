package org.actornas.strategies.proposal;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Report;
import org.junit.jupiter.api.Test;

class RewardRanksTest {
  private final RewardRanks ranks = new RewardRanks(Objectives.REWARD);

  @Test
  void a_rank_is_the_share_of_lower_rewards_less_that_of_higher_ones() {
    for (double reward : new double[] {1, 2, 3, 4}) {
      ranks.add(report(reward));
    }

    assertThat(ranks.of(report(4))).isEqualTo(0.75);
    assertThat(ranks.of(report(3))).isEqualTo(0.25);
    assertThat(ranks.of(report(1))).isEqualTo(-0.75);
  }

  @Test
  void the_size_of_an_extreme_reward_does_not_matter() {
    for (double reward : new double[] {0.1, 0.2, -1e300}) {
      ranks.add(report(reward));
    }

    assertThat(ranks.of(report(0.2))).isEqualTo(2.0 / 3);
    assertThat(ranks.of(report(-1e300))).isEqualTo(-2.0 / 3);
  }

  @Test
  void a_failure_is_below_all_rewards() {
    assertThat(ranks.of(report(Double.NaN))).isZero();

    ranks.add(report(Double.NaN));
    ranks.add(report(-5));

    assertThat(ranks.of(report(Double.NaN))).isEqualTo(-1);
    assertThat(ranks.of(report(-5))).isZero();
  }

  @Test
  void an_early_reward_ranks_below_all_final_ones_and_by_its_rung() {
    Report complete = report(-0.9);
    Report second = report(-0.5).promoted(1).asLast();
    Report first = report(-0.1).asLast();
    Stream.of(complete, second, first, report(-0.2).asLast()).forEach(ranks::add);

    assertThat(Stream.of(complete, second, first).map(ranks::of))
        .containsExactly(0.75, 0.25, -0.25);
  }

  private static Report report(double reward) {
    return Report.of(reward, List.of());
  }

  @Test
  void only_the_latest_thousand_reports_count() {
    for (int reward = 0; reward < 3000; reward++) {
      ranks.add(report(reward));
    }

    assertThat(ranks.of(report(1999))).isEqualTo(-1);
  }
}
