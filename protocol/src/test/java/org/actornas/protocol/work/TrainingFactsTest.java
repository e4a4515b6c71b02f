package org.actornas.protocol.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.junit.jupiter.api.Test;

class TrainingFactsTest {
  private static Report report(Map<String, Number> numbers) {
    return Report.of(0, Report.NamedNumber.all(numbers));
  }

  @Test
  void theHintsOfAProgramLeaveItsNumbers() {
    Report plain = report(Map.of("loss", 0.5));
    Report hinted = report(Map.of("loss", 0.5, "nas.slowness", 2, "nas.learned", 0));

    assertThat(hinted.withFactsApart())
        .isEqualTo(plain.with(new TrainingFacts(-1, false, 2, false)));
    assertThat(plain.withFactsApart().facts()).isEmpty();
  }

  @Test
  void earlierWeightsStayOnlyIfTheyAreBetterAndNowhereWorse() {
    Objectives objectives =
        new Objectives(
            new Objective("f1", Objective.Goal.MAX, -1),
            Objectives.Span.STAGE,
            List.of(new Objective("ms", Objective.Goal.MIN, -1)),
            List.of());
    Report later = report(Map.of("f1", 0.6, "ms", 2));

    assertThat(objectives.keepsEarlier(report(Map.of("f1", 0.7, "ms", 2)), later)).isTrue();
    assertThat(objectives.keepsEarlier(report(Map.of("f1", 0.7, "ms", 3)), later)).isFalse();
    assertThat(objectives.keepsEarlier(report(Map.of("f1", 0.6, "ms", 1)), later)).isFalse();
  }
}
