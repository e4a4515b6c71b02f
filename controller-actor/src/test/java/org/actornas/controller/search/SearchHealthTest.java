package org.actornas.controller.search;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.util.List;
import java.util.Optional;
import org.actornas.protocol.trial.Objectives;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SearchHealthTest {
  private final ListAppender<ILoggingEvent> logged = new ListAppender<>();
  private final Logger logger = new LoggerContext().getLogger("search");
  private final SearchHealth health = new SearchHealth(new SearchLog(() -> logger), 2000);

  @BeforeEach
  void listen() {
    logged.start();
    logger.addAppender(logged);
  }

  @Test
  void the_first_epoch_that_is_no_better_than_guessing_is_named_at_once_and_once() {
    health.epochEnded(epoch(1, 3, 300));
    assertThat(logged.list).isEmpty();

    health.epochEnded(epoch(2, 3, Double.NaN, 1e39));
    health.epochEnded(epoch(3, 3, Double.POSITIVE_INFINITY));

    assertThat(lines())
        .containsExactly(
            "search-diverged {epoch=2, best_perplexity=1.0E39, vocabulary=2000, remedy=lower"
                + " nas.search.learning-rate.initial or nas.model.initial-range}");
  }

  @Test
  void single_cells_without_a_finite_perplexity_are_counted() {
    health.epochEnded(epoch(4, 3, 300, Double.POSITIVE_INFINITY, 280, Double.NaN));

    assertThat(lines()).containsExactly("cells-diverged {epoch=4, infinite=2, evaluations=4}");
  }

  @Test
  void a_policy_without_entropy_has_collapsed() {
    health.epochEnded(epoch(1, 0.01, 300));
    health.sampled(2, 0.02);
    health.sampled(2, 5);
    health.sampled(3, 0);

    assertThat(lines())
        .hasSize(2)
        .allMatch(line -> line.startsWith("policy-collapsed {epoch="))
        .first()
        .asString()
        .endsWith("remedy=raise nas.policy.entropy-weight or lower nas.policy.learning-rate}");
  }

  private List<String> lines() {
    return logged.list.stream()
        .map(
            event ->
                event.getFormattedMessage()
                    + " {"
                    + String.join(
                        ", ",
                        event.getKeyValuePairs().stream()
                            .map(pair -> pair.key + "=" + pair.value)
                            .toList())
                    + "}")
        .toList();
  }

  private static EpochSummary epoch(int number, double entropy, double... perplexities) {
    EpochStatistics statistics = EpochStatistics.NONE;
    for (double perplexity : perplexities) {
      statistics = statistics.evaluated(perplexity, 0, entropy);
    }
    return new EpochSummary(
        number,
        10,
        TrainingTally.NONE,
        statistics,
        new EpochSummary.Policy(0, 0, 0),
        Objectives.PERPLEXITY,
        Optional.empty());
  }
}
