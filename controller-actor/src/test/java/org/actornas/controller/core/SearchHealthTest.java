package org.actornas.controller.core;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.status.Remedy;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.results.EpochStatistics;
import org.actornas.runs.results.EpochSummary;
import org.actornas.runs.results.TrainingTally;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SearchHealthTest {
  private final ListAppender<ILoggingEvent> logged = new ListAppender<>();
  private final Logger logger = new LoggerContext().getLogger("search");
  private final SearchHealth health =
      new SearchHealth(
          new SearchLog(() -> logger, Optional.empty()),
          OptionalDouble.of(2000),
          Remedy.DIVERGED_SEARCH);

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
  void an_objective_to_maximize_is_judged_and_logged_by_its_own_name() {
    Objectives accuracy =
        new Objectives(new Objective("accuracy", Objective.Goal.MAX, 3), Objectives.Span.STAGE);
    SearchLog log = new SearchLog(() -> logger, Optional.empty());
    SearchHealth ofAccuracy =
        new SearchHealth(log, OptionalDouble.of(0.5), Remedy.DIVERGED_SUPERNET);
    EpochSummary good = epoch(accuracy, 1, 3, 0.25, 0.75, Double.POSITIVE_INFINITY);

    log.epochFinished(good, Duration.ZERO);
    ofAccuracy.epochEnded(good);
    ofAccuracy.epochEnded(epoch(accuracy, 2, 3, 0.25, 0.5));

    assertThat(lines())
        .satisfiesExactly(
            line ->
                assertThat(line)
                    .startsWith(
                        "epoch-finished {epoch=1, accuracy=0.5, best_accuracy=0.75, reward="),
            line ->
                assertThat(line).isEqualTo("cells-diverged {epoch=1, infinite=1, evaluations=3}"),
            line ->
                assertThat(line)
                    .startsWith("search-diverged {epoch=2, best_accuracy=0.5, guessing=0.5,"));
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

  @Test
  void a_policy_may_settle_on_one_of_a_few_architectures() {
    for (List<Object> widths :
        List.<List<Object>>of(List.of(1, 2), List.of(1, 2, 3, 4, 5, 6, 7, 8, 9))) {
      SearchSpace space = new SearchSpace(List.of(new SearchSpace.Decision("width", widths)));
      SearchLog log =
          new SearchLog(() -> logger, Optional.of(new ModelNames(space, Optional.empty())));
      new SearchHealth(log, OptionalDouble.empty(), Remedy.DIVERGED_SUPERNET)
          .sampled(widths.size(), 0.01);
    }

    assertThat(lines()).singleElement().asString().startsWith("policy-collapsed {epoch=9");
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
    return epoch(Objectives.PERPLEXITY, number, entropy, perplexities);
  }

  private static EpochSummary epoch(
      Objectives objectives, int number, double entropy, double... values) {
    EpochStatistics statistics = EpochStatistics.NONE;
    for (double value : values) {
      Trial trial =
          new Trial(
              new Trial.Position(Phase.CONTROLLER, number, 0),
              Architecture.of(0),
              objectives.main().report(value, 0),
              new Trial.Origin(entropy, "w", 0, 0));
      statistics = statistics.evaluated(trial, objectives);
    }
    return new EpochSummary(
        number,
        10,
        TrainingTally.NONE,
        statistics,
        new EpochSummary.Policy(0, 0, 0),
        objectives,
        Optional.empty());
  }
}
