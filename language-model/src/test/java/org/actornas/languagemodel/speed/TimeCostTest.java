package org.actornas.languagemodel.speed;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.List;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.work.Report;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TimeCostTest {
  private static final TokenTimes TIMES = new TokenTimes(10, List.of(), 10, 0, 0);
  private static final RecurrentCell SLOW = RecurrentCell.parse("0");
  private static final RecurrentCell FAST = RecurrentCell.parse("2");

  @ParameterizedTest
  @CsvSource({
    "true, Infinity, true, 512",
    "false, 20, true, 1024",
    "false, 10, true, 1",
    "false, 0.1, true, 1",
    "true, 10, false, 1024"
  })
  void a_slow_cell_earns_less_if_the_strategy_sees_only_rewards(
      boolean minimized, double bound, boolean lowersReward, double reward) {
    TimeCost cost = new TimeCost(new TimeGoal(minimized, bound, lowersReward), TIMES);
    Report report = Objective.PERPLEXITY.report(50, 1024);

    assertThat(cost.charged(SLOW, report).reward()).isCloseTo(reward, within(1e-9));
    assertThat(cost.charged(FAST, report).reward()).isEqualTo(1024);
  }

  @Test
  void a_slower_choice_gets_a_higher_gradient() {
    TimeCost cost = new TimeCost(new TimeGoal(true, 99, false), TIMES);

    assertThat(cost.chargedGradients(FAST, List.of(0.0, 1.0, 2.0, 3.0)))
        .containsExactly(StrictMath.log(2), 1.0, 2.0, 3.0);
  }

  @ParameterizedTest
  @CsvSource({"true, 30, true", "false, 15, true", "false, 5, true", "false, 20, false"})
  void a_slow_cell_has_a_handicap_unless_it_only_has_to_meet_a_bound_and_does(
      boolean minimized, double bound, boolean isBehind) {
    TimeCost cost = new TimeCost(new TimeGoal(minimized, bound, true), TIMES);

    assertThat(cost.handicap(SLOW) > cost.handicap(FAST)).isEqualTo(isBehind);
  }
}
