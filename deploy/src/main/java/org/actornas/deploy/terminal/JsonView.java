package org.actornas.deploy.terminal;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonPropertyOrder;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.Plan;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.Summary;
import org.actornas.runs.json.JsonText;
import org.actornas.runs.results.Metric;
import org.actornas.search.lifecycle.Progress;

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

  private record Wanted(String name, String goal) {}

  private record Load(
      int workers, int workersBusy, double tokensPerSecond, double elapsedSeconds) {}

  private record SummaryLine(
      String type,
      @JsonUnwrapped Search search,
      @JsonUnwrapped Results results,
      double elapsedSeconds,
      Map<String, Double> phaseSeconds,
      Map<String, String> files,
      List<String> doubts) {}

  private record Results(@JsonUnwrapped Record found, @JsonUnwrapped Found tradeOffs) {}

  private record Search(String run, String strategy, long seed, int epochs, boolean complete) {}

  /** The results of any problem. Some keys are named after the objective. */
  private record Found(@JsonAnyGetter Map<String, Object> keys) {}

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
    Plan plan = summary.result().plan();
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
            new Search(
                run.id(), plan.strategy().label(), plan.seed(), run.epochs(), run.complete()),
            new Results(
                summary.presentation().json(summary).orElseGet(() -> found(summary)),
                tradeOffs(summary)),
            seconds(summary.elapsed()),
            phases,
            files,
            summary.doubts()));
  }

  private static Found found(Summary summary) {
    Objective objective = summary.objective();
    String name = objective.name();
    Summary.Samples samples = summary.samples();
    Optional<Trial> best = summary.best();
    Map<String, Object> keys = new LinkedHashMap<>();
    keys.put("best_choices", best.map(Trial::architecture).map(summary::choices).orElse(Map.of()));
    put(keys, "best_", summary, objective, summary.bestValue());
    keys.put("best_numbers", best.map(trial -> trial.result().numbersByName()).orElse(Map.of()));
    keys.put("evaluations", samples.scored());
    keys.put("distinct", samples.distinct());
    keys.put("failed", samples.failed());
    put(keys, "mean_", summary, objective, samples.values().mean());
    if (samples.planned() > 0) {
      keys.put("median_" + name, samples.values().median());
    }
    keys.put(
        "best_architectures",
        summary.result().top().stream().map(entry -> ranked(summary, objective, entry)).toList());
    keys.put("stopped", summary.result().stopped());
    keys.put("exhausted", summary.result().isExhausted());
    keys.put("best_quotes", summary.bestRemarks().quotesByName());
    keys.put("best_texts", summary.bestRemarks().textsByName());
    RunSnapshot result = summary.result();
    if (!result.ranksAllTrials()) {
      keys.put("best_stage", best.map(trial -> trial.stage().label()).orElse("none"));
      keys.put(
          "candidates",
          result.compared().best(10).stream()
              .map(entry -> ranked(summary, objective, entry))
              .toList());
      result.finals().ifPresent(finals -> keys.put("finals", finals));
    }
    return new Found(keys);
  }

  private static Found tradeOffs(Summary summary) {
    RunSnapshot result = summary.result();
    Objectives objectives = result.shown();
    Map<String, Object> keys = new LinkedHashMap<>();
    if (!objectives.constraints().isEmpty()) {
      keys.put("constraints", objectives.constraints());
      keys.put("feasible", Double.isFinite(result.compared().bestValue()));
    }
    if (!objectives.others().isEmpty()) {
      keys.put(
          "objectives",
          objectives.all().stream()
              .map(one -> new Wanted(one.name(), one.goal().label()))
              .toList());
      keys.put(
          "front",
          result.front().stream().map(entry -> ranked(summary, objectives.main(), entry)).toList());
    }
    return new Found(keys);
  }

  /**
   * Adds a value under its name, unless a fixed key has that name. A program's is also a reward.
   */
  private static void put(
      Map<String, Object> keys, String prefix, Summary summary, Objective objective, double value) {
    if (summary.result().ranksAllTrials()) {
      keys.put(prefix + Objective.REWARD.name(), -objective.cost(value));
    }
    keys.putIfAbsent(prefix + objective.name(), value);
  }

  private static Map<String, Object> ranked(
      Summary summary, Objective objective, Ranking.Entry entry) {
    Map<String, Object> keys = new LinkedHashMap<>();
    keys.put("choices", summary.choices(entry.architecture()));
    put(keys, "", summary, objective, objective.of(entry.report()));
    keys.put("numbers", entry.report().numbersByName());
    keys.put("evaluations", entry.evaluations());
    if (entry.counted() > 1) {
      keys.put("standard_error", summary.result().ranking().standardError(entry));
    }
    keys.put("stopped", entry.report().stopped());
    Objectives objectives = summary.result().objectives();
    if (!objectives.constraints().isEmpty()) {
      keys.put("feasible", objectives.accepts(entry.report()));
    }
    summary
        .presentation()
        .notation()
        .ifPresent(
            notation ->
                keys.put(summary.presentation().key(), notation.apply(entry.architecture())));
    return keys;
  }

  private static double seconds(Duration duration) {
    return duration.toMillis() / 1000.0;
  }
}
