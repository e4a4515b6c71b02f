package org.actornas.deploy.terminal;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.actornas.analysis.evidence.CorpusEvidence;
import org.actornas.controller.search.Metric;
import org.actornas.deploy.folder.Summary;
import org.actornas.deploy.json.JsonText;
import org.actornas.deploy.run.Progress;
import org.actornas.protocol.status.Quality;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.status.UnknownWords;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.jspecify.annotations.Nullable;

/** Shows progress and summary as single-line JSON objects. */
final class JsonView {
  private JsonView() {}

  @JsonPropertyOrder({"type", "epoch", "epochs", "metrics"})
  private record EpochLine(
      String type,
      int epoch,
      int epochs,
      @JsonAnyGetter Map<String, Number> metrics,
      int bufferCapacity,
      @JsonUnwrapped Load load,
      String bestMeasuredOn) {}

  private record Load(
      int workers, int workersBusy, double tokensPerSecond, double elapsedSeconds) {}

  private record SummaryLine(
      String type,
      @JsonUnwrapped Search search,
      @JsonUnwrapped Found found,
      double elapsedSeconds,
      Map<String, Double> phaseSeconds,
      Map<String, String> files,
      List<String> doubts) {}

  private record Search(String run, String strategy, long seed, int epochs, boolean complete) {}

  /** The summary fields that depend on the evaluation kind. */
  private sealed interface Found {}

  private record Rewards(
      Map<String, Object> bestChoices,
      double bestReward,
      Map<String, Double> bestNumbers,
      int evaluations,
      int distinct,
      int failed,
      double meanReward,
      List<Ranked> bestArchitectures,
      int stopped,
      boolean exhausted)
      implements Found {}

  private record Ranked(
      Map<String, Object> choices,
      double reward,
      Map<String, Double> numbers,
      int evaluations,
      boolean stopped) {}

  private record Perplexities(
      @Nullable String bestCell,
      double bestValidPerplexity,
      String bestMeasuredOn,
      int samples,
      int samplesPlanned,
      double meanValidPerplexity,
      double minValidPerplexity,
      double maxValidPerplexity,
      double unigramValidPerplexity,
      long tokens,
      int samplesDistinct,
      int samplesInfinite,
      @Nullable String bestQuality,
      UnknownWords unknownWords,
      double medianValidPerplexity)
      implements Found {}

  static String epoch(Progress end) {
    Standing now = end.standing();
    Load load =
        new Load(end.workers(), end.busyWorkers(), end.tokensPerSecond(), seconds(end.elapsed()));
    return JsonText.write(
        new EpochLine(
            "epoch",
            now.epoch(),
            now.epochs(),
            Metric.byKey(now),
            now.bufferCapacity(),
            load,
            now.bestMeasuredOn()));
  }

  static String summary(Summary summary) {
    Summary.Run run = summary.run();
    Map<String, Double> phases = new LinkedHashMap<>();
    summary.cost().phases().forEach((phase, spent) -> phases.put(phase.key(), seconds(spent)));
    Map<String, String> files = new LinkedHashMap<>();
    summary
        .run()
        .files()
        .forEach(
            (name, path) ->
                files.put(name.toLowerCase(Locale.ROOT).replace(' ', '_'), path.toString()));
    return JsonText.write(
        new SummaryLine(
            "summary",
            new Search(run.id(), run.strategy(), run.seed(), run.epochs(), run.complete()),
            summary
                .corpus()
                .map(text -> perplexities(summary, text))
                .orElseGet(() -> rewards(summary)),
            seconds(summary.elapsed()),
            phases,
            files,
            summary.doubts()));
  }

  private static Found rewards(Summary summary) {
    Summary.Samples samples = summary.samples();
    return new Rewards(
        summary.choices(),
        summary.best().map(Trial::reward).orElse(Double.NaN),
        summary.best().flatMap(Trial::report).map(Report::numbersByName).orElse(Map.of()),
        samples.scored(),
        samples.distinct(),
        samples.infinite(),
        samples.results().mean(),
        summary.trials().ranked().stream()
            .map(
                one ->
                    new Ranked(
                        one.choices(),
                        one.report().reward(),
                        one.report().numbersByName(),
                        one.evaluations(),
                        one.report().stopped()))
            .toList(),
        summary.trials().stopped(),
        summary.trials().exhausted());
  }

  private static Found perplexities(Summary summary, CorpusEvidence corpus) {
    Summary.Samples samples = summary.samples();
    return new Perplexities(
        summary.best().map(best -> best.architecture().text()).orElse(null),
        summary.bestPerplexity(),
        summary.bestMeasuredOn(),
        samples.scored(),
        samples.planned(),
        samples.results().mean(),
        samples.results().min(),
        samples.results().max(),
        corpus.unigramPerplexity(),
        summary.cost().tokens(),
        samples.distinct(),
        samples.infinite(),
        summary.quality().map(Quality::label).orElse(null),
        corpus.unknownWords(),
        samples.results().median());
  }

  private static double seconds(Duration duration) {
    return duration.toMillis() / 1000.0;
  }
}
