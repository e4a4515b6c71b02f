package org.actornas.protocol.work;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.junit.jupiter.api.Test;

class KeptWeightsTest {
  private static Report report(Map<String, Number> numbers) {
    return Report.of(0, Report.NamedNumber.all(numbers));
  }

  @Test
  void theStepAndTheHintsTravelInAReportButNoUserSeesThem() {
    Report plain = report(Map.of("loss", 0.5));
    Report hinted = report(Map.of("loss", 0.5, "nas.slowness", 2, "nas.noise", 0.1));
    Report sent = new KeptWeights(120, true).addedTo(hinted);

    assertThat(KeptWeights.in(sent)).contains(new KeptWeights(120, true));
    assertThat(ComparisonHints.in(sent)).isEqualTo(new ComparisonHints(2, 0.1));
    assertThat(KeptWeights.removedFrom(sent)).isEqualTo(plain);
    assertThat(KeptWeights.in(plain)).isEmpty();
    assertThat(ComparisonHints.in(plain)).isEqualTo(new ComparisonHints(1, 0));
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
