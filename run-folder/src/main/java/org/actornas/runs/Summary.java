package org.actornas.runs;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.trial.NumberText;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Remarks;
import org.actornas.protocol.work.Report;

/**
 * The result of a search that has just ended.
 *
 * @param result the trials that the result rests on, such as the final candidates
 * @param diagnostics the notes and warnings about the result
 */
public record Summary(
    Run run, RunSnapshot result, Samples samples, Cost cost, List<Diagnostic> diagnostics) {

  /**
   * The work and the time that a search took.
   *
   * @param amounts the {@linkplain Presentation#amounts work}, by its unit
   * @param phases the time of each phase, in display order. The sum is the duration of the search
   */
  public record Cost(Map<String, Long> amounts, Map<ShownPhase, Duration> phases) {
    public Cost {
      amounts = Map.copyOf(amounts);
      phases = Collections.unmodifiableMap(new LinkedHashMap<>(phases));
    }
  }

  /**
   * The identity and completion state of a run.
   *
   * @param epochs the number of finished epochs
   * @param complete true if the search ran to its end; false if it was stopped
   * @param files the main output files, keyed by label, in display order
   */
  public record Run(String id, int epochs, boolean complete, Path folder, Map<String, Path> files) {
    public Run {
      files = Collections.unmodifiableMap(new LinkedHashMap<>(files));
    }
  }

  /**
   * Statistics of the final candidates, or of all trials if the search plans no candidates.
   *
   * @param scored the number of trials
   * @param planned the number of candidates that the search plans
   * @param distinct the number of distinct architectures
   * @param failed the number of distinct architectures without a finite value
   * @param averaged the number of distinct architectures with a complete, finite value
   */
  public record Samples(
      int scored, int planned, int distinct, int failed, int averaged, Values values) {

    public static Samples of(RunSnapshot result) {
      Objectives objectives = result.shown();
      int planned = result.problem().schedule().candidates().count();
      List<Ranking.Entry> all =
          (planned == 0 ? result.ranking() : objectives.rank(result.candidates().toList())).all();
      double[] complete =
          all.stream()
              .filter(entry -> !entry.report().stopped())
              .mapToDouble(entry -> objectives.of(entry.trial()))
              .filter(Double::isFinite)
              .sorted()
              .toArray();
      return new Samples(
          planned == 0 && result.ranksAllTrials()
              ? result.history().size()
              : all.stream().mapToInt(Ranking.Entry::evaluations).sum(),
          planned,
          all.size(),
          (int) all.stream().filter(entry -> !objectives.succeeded(entry.trial())).count(),
          complete.length,
          Values.of(complete));
    }
  }

  /** Statistics of the objective's values. All are NaN if there is no value. */
  public record Values(double mean, double median, double min, double max) {
    static Values of(double[] sorted) {
      int count = sorted.length;
      return count == 0
          ? new Values(Double.NaN, Double.NaN, Double.NaN, Double.NaN)
          : new Values(
              Arrays.stream(sorted).average().orElseThrow(),
              (sorted[(count - 1) / 2] + sorted[count / 2]) / 2,
              sorted[0],
              sorted[count - 1]);
    }
  }

  public Summary {
    diagnostics = List.copyOf(diagnostics);
  }

  public List<Diagnostic> warnings() {
    return diagnostics.stream().filter(Diagnostic::isWarning).toList();
  }

  /** The texts of the warnings, which JSON calls doubts. */
  public List<String> doubts() {
    return warnings().stream().map(Diagnostic::text).toList();
  }

  /** Says why a search that has run to its end has no acceptable result; empty if it has one. */
  public Optional<String> missedConstraints() {
    Objectives objectives = result.objectives();
    Optional<Report> closest = best().map(Trial::result);
    if (!run.complete()
        || objectives.constraints().isEmpty()
        || closest.isEmpty()
        || objectives.accepts(closest.get())) {
      return Optional.empty();
    }
    Report report = closest.get();
    String misses =
        objectives.constraints().stream()
            .filter(one -> one.violation(one.of(report)) > 0)
            .map(
                one ->
                    "%s is %s (wanted: %s)"
                        .formatted(one.name(), NumberText.fourDigits(one.of(report)), one.text()))
            .collect(Collectors.joining(", and "));
    return Optional.of(
        "no result meets the constraints. "
            + (report.isComplete()
                ? "In the closest one, %s.".formatted(misses)
                : "No trial ran to its end."));
  }

  public Summary with(List<Diagnostic> others) {
    return new Summary(run, result, samples, cost, others);
  }

  /** Restores the summary from the files of a search that has ended. It lists no files. */
  public static Summary of(RunFacts facts, RunSnapshot stored, Path folder) {
    RunSnapshot result =
        RunSnapshot.of(
                stored.state(), stored.plan(), stored.corpus(), stored.epochs(), deciding(stored))
            .with(stored.finals())
            .ledBy(stored.leader());
    Map<ShownPhase, Duration> phases = new LinkedHashMap<>();
    for (ShownPhase phase : ShownPhase.values()) {
      phases.put(
          phase,
          Duration.ofMillis(Math.round(1000 * facts.seconds().getOrDefault(phase.key(), 0.0))));
    }
    return new Summary(
        new Run(facts.id(), facts.epochs(), facts.complete(), folder, Map.of()),
        result,
        Samples.of(result),
        new Cost(facts.amounts(), phases),
        RunDiagnostics.about(result, stored.history()));
  }

  /** With shared weights, the result rests only on the candidates and the winner. */
  private static List<Trial> deciding(RunSnapshot stored) {
    if (stored.ranksAllTrials()) {
      return stored.history();
    }
    List<Trial> trials = new ArrayList<>(stored.candidates().toList());
    stored
        .best()
        .filter(best -> trials.isEmpty() || stored.objectives().isWinner(best))
        .ifPresent(trials::add);
    return trials;
  }

  /** The main objective {@linkplain RunSnapshot#shown for people}, to which all values refer. */
  public Objective objective() {
    return result.shown().main();
  }

  public Presentation presentation() {
    return result.presentation();
  }

  /** The best architecture; empty if none has a value. */
  public Optional<Trial> best() {
    return result.ranking().best().map(Ranking.Entry::trial);
  }

  /** The texts and quotes of the {@link #best}. */
  public Remarks bestRemarks() {
    return best().map(result::remarksOf).orElse(Remarks.NONE);
  }

  /** The value of the {@link #best}; NaN if there is none. */
  public double bestValue() {
    return best().map(result.shown()::of).orElse(Double.NaN);
  }

  /** The choices of an architecture, keyed by decision name. */
  public Map<String, Object> choices(Architecture architecture) {
    return result.problem().space().choicesOf(architecture);
  }

  public Duration elapsed() {
    return cost.phases().values().stream().reduce(Duration.ZERO, Duration::plus);
  }
}
