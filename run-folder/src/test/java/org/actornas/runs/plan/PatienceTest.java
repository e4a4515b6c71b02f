package org.actornas.runs.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.OptionalDouble;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.junit.jupiter.api.Test;

class PatienceTest {
  @Test
  void a_new_trade_off_is_an_improvement_and_a_tie_is_none() {
    Objective size = new Objective("size", Objective.Goal.MIN, -1);
    Patience patience =
        new Patience(
            new Budget(0, Duration.ZERO, OptionalDouble.empty(), true, 1, 0),
            new Objectives(Objective.REWARD, Objectives.Span.SEARCH, List.of(size), List.of()));

    patience.add(
        List.of(
            Trial.of(0, Architecture.of(0), size.report(5, 5)),
            Trial.of(1, Architecture.of(1), size.report(4, 4))));
    assertThat(patience.reached()).isEmpty();

    patience.add(List.of(Trial.of(2, Architecture.of(2), size.report(5, 5))));
    assertThat(patience.reached()).contains(Budget.Part.PATIENCE);
  }
}
