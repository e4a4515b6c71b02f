package org.actornas.runs;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.actornas.analysis.measure.Doubts;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.trial.NumberText;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.results.EpochStatistics;
import org.actornas.runs.results.EpochsFile;
import org.actornas.runs.results.Metric;
import org.actornas.runs.results.ShownObjectives;

/** Finds the notes and warnings about the results of a run so far. */
public final class RunDiagnostics {
  /** The code of the note that says what the search has gained over simple designs. */
  public static final String WORTH = "search-worth";

  static final String EXHAUSTED =
      "The search space is exhausted: each of its architectures was evaluated.";

  private static final int MOST_RAISED = 20;

  private RunDiagnostics() {}

  /** Returns a warning whose text begins as a sentence does. */
  public static Diagnostic warning(String code, String text) {
    return Diagnostic.warning(code, sentence(text));
  }

  /** Returns the texts of the warnings, which JSON and the APIs call doubts. */
  public static List<String> doubts(RunSnapshot record) {
    return about(record).stream().filter(Diagnostic::isWarning).map(Diagnostic::text).toList();
  }

  /** Returns notes on a run's results, most important first. */
  public static List<Diagnostic> about(RunSnapshot record) {
    return about(record, record.history());
  }

  /** Returns the notes on a result that has only some of a run's trials. */
  public static List<Diagnostic> about(RunSnapshot record, List<Trial> all) {
    List<Diagnostic> notes = new ArrayList<>(record.presentation().notesOnTrials(record, all));
    record
        .feasibility()
        .ifPresent(
            text ->
                notes.add(
                    record.missesConstraints()
                        ? Diagnostic.warning("constraints-missed", text)
                        : Diagnostic.note("constraints", text)));
    if (record.plan().strategy().hasPolicy()
        && !record.problem().space().hasFewArchitectures()
        && measured(record).size() > 1
        && EpochStatistics.hasCollapsed(record.latest(Metric.MEAN_ENTROPY))) {
      notes.add(
          warning(
              "policy-collapsed",
              "The policy has collapsed: it samples almost only one architecture."));
    } else {
      trend(record).ifPresent(notes::add);
    }
    unusedMemory(record).ifPresent(notes::add);
    record.problem().code().doubt(all).ifPresent(text -> notes.add(warning("code-changed", text)));
    raised(all).forEach(text -> notes.add(Diagnostic.warning("trial-doubtful", text)));
    notes.addAll(record.ranksAllTrials() ? aboutTrials(record) : aboutCandidates(record));
    Doubts.replacements(all)
        .ifPresent(text -> notes.add(Diagnostic.note("proposals-replaced", sentence(text))));
    return record.presentation().notes(record, notes);
  }

  private static Optional<Diagnostic> unusedMemory(RunSnapshot record) {
    boolean isUnused =
        record.state() == RunState.FINISHED
            && record.plan().strategy().usesMemory()
            && hasChoice(record)
            && !record.epochs().isEmpty()
            && record.epochs().size() < record.problem().schedule().memory().reconstructFromEpoch();
    return isUnused
        ? Optional.of(warning("memory-unused", Doubts.UNUSED_MEMORY))
        : Optional.empty();
  }

  private static boolean hasChoice(RunSnapshot record) {
    return record.problem().space().maxEntropy() > 0;
  }

  private static List<Diagnostic> aboutTrials(RunSnapshot record) {
    List<Diagnostic> notes = new ArrayList<>();
    failures(record.history(), Report::hasMalfunctioned, "trials")
        .ifPresent(text -> notes.add(warning("trials-failed", text)));
    invalid(record).ifPresent(text -> notes.add(Diagnostic.note("trials-invalid", text)));
    record
        .ranking()
        .best()
        .flatMap(best -> incomplete(best, record.shown().main()))
        .ifPresent(text -> notes.add(warning("best-incomplete", text)));
    record.ranking().best().ifPresent(best -> notes.addAll(aboutConfirmations(record, best)));
    if (record.state() == RunState.FINISHED && record.isExhausted()) {
      notes.add(Diagnostic.note("space-exhausted", EXHAUSTED));
    }
    if (record.stopped() > 0) {
      notes.add(
          Diagnostic.note(
              "trials-stopped",
              "%d of %d trials were stopped early. They rank below the complete ones."
                  .formatted(record.stopped(), record.history().size())));
    }
    return notes;
  }

  /** The doubts that trials have raised, each once. */
  private static List<String> raised(List<Trial> trials) {
    Map<String, Long> first = new LinkedHashMap<>();
    for (Trial trial : trials) {
      trial.result().remarks().doubts().forEach(doubt -> first.putIfAbsent(doubt, trial.step()));
    }
    Stream<String> shown =
        first.entrySet().stream()
            .limit(MOST_RAISED)
            .map(
                one ->
                    "First in trial %d: %s"
                        .formatted(one.getValue(), one.getKey().replaceFirst("\\.?$", ".")));
    int more = first.size() - MOST_RAISED;
    return more > 0
        ? Stream.concat(shown, Stream.of("Further warnings in history.jsonl: %d.".formatted(more)))
            .toList()
        : shown.toList();
  }

  /** Counts the invalid combinations of a search without shared weights; empty if it has none. */
  public static Optional<String> invalid(RunSnapshot record) {
    long count = record.history().stream().filter(trial -> trial.result().isInvalid()).count();
    return count == 0 || !record.ranksAllTrials()
        ? Optional.empty()
        : Optional.of(
            "%d of %d trials gave no finite number. They count as invalid combinations, and rank last."
                .formatted(count, record.history().size()));
  }

  private static List<Diagnostic> aboutCandidates(RunSnapshot record) {
    List<Diagnostic> notes = new ArrayList<>();
    Summary.Samples samples = Summary.Samples.of(record);
    String noun = record.presentation().noun();
    // a user's space is often so small that candidates repeat, and so is a branch of a conditional
    // one
    boolean isUsual =
        (record.presentation().program().isPresent() || !record.problem().space().isUnconditional())
            && samples.distinct() > 1;
    Doubts.repetition(samples.scored(), samples.distinct(), noun)
        .filter(any -> isUsual || !record.problem().space().hasFewArchitectures())
        .ifPresent(
            text ->
                notes.add(
                    new Diagnostic(
                        isUsual ? Diagnostic.Severity.NOTE : Diagnostic.Severity.WARNING,
                        "candidates-repeat",
                        sentence(text))));
    Optional<String> failures =
        failures(record.candidates().toList(), Report::hasFailed, "final candidates");
    if (failures.isPresent() && record.presentation().program().isPresent()) {
      notes.add(warning("trials-failed", failures.get()));
    } else if (samples.failed() > 0) {
      notes.add(
          warning(
              "candidates-infinite",
              "%d of %d %ss have an infinite %s. The mean leaves them out."
                  .formatted(
                      samples.failed(),
                      samples.distinct(),
                      noun,
                      record.objectives().main().name())));
    }
    return notes;
  }

  private static List<Diagnostic> aboutConfirmations(RunSnapshot record, Ranking.Entry best) {
    Budget budget = record.problem().schedule().budget();
    if (!best.trial().confirms()) {
      return record.state() == RunState.FINISHED && budget.confirmations() > 0
          ? List.of(
              warning(
                  "best-unconfirmed",
                  "The best result is not confirmed. It may owe something to luck, and evaluation.keep-files may have deleted its files. Resume the search with a larger budget."))
          : List.of();
    }
    List<Diagnostic> notes = new ArrayList<>();
    mean(record).ifPresent(text -> notes.add(Diagnostic.note("best-is-mean", text)));
    if (best.counted() > 2 && record.ranking().standardError(best) == 0) {
      notes.add(
          warning(
              "confirmations-equal",
              "All confirmations gave the same number, so they say nothing about luck. Let the program draw a new seed in each trial."));
    }
    if (!budget.meetsTarget(best.report(), record.objectives())
        && record.history().stream()
            .anyMatch(one -> budget.meetsTarget(one.result(), record.objectives()))) {
      notes.add(
          warning(
              "target-missed",
              "A single trial has reached budget.target, but the confirmed mean misses it. Resume the search to go on."));
    }
    return notes;
  }

  /** Says how many results the best value rests on; empty if it is that of an ordinary trial. */
  static Optional<String> mean(RunSnapshot record) {
    return record
        .ranking()
        .best()
        .filter(best -> best.counted() > 1)
        .map(
            best ->
                "The best %s is the mean of %d %s. Its standard error is %s."
                    .formatted(
                        record.shown().main().name(),
                        best.counted(),
                        best.trial().confirms()
                            ? "fresh confirmations, which outrank single trials"
                            : "evaluations",
                        NumberText.fourDigits(record.ranking().standardError(best))));
  }

  private static Optional<String> incomplete(Ranking.Entry best, Objective objective) {
    if (best.report().isPartial()) {
      return Optional.of(
          "No trial ran to its end. The best %s is an early one.".formatted(objective.name()));
    }
    return best.counted() < best.evaluations()
        ? Optional.of(
            "Only %d of the %d evaluations of the best architecture ran to their end. The others do not count in its mean."
                .formatted(best.counted(), best.evaluations()))
        : Optional.empty();
  }

  private static Optional<String> failures(
      List<Trial> trials, Predicate<Report> counts, String noun) {
    List<Report> failed = trials.stream().map(Trial::result).filter(counts).toList();
    if (failed.isEmpty()) {
      return Optional.empty();
    }
    String last = failed.get(failed.size() - 1).failure();
    return Optional.of(
        "%d of %d %s failed. %s"
            .formatted(
                failed.size(),
                trials.size(),
                noun,
                last.isEmpty() ? "The log says why." : "The last time: " + last));
  }

  /** The epochs that have a mean. A program's epoch may have no complete evaluation. */
  private static List<EpochsFile.Epoch> measured(RunSnapshot record) {
    return record.epochs().stream()
        .filter(epoch -> !Double.isNaN(epoch.value(Metric.mean(record.objectives()))))
        .toList();
  }

  private static Optional<Diagnostic> trend(RunSnapshot record) {
    List<EpochsFile.Epoch> measured = measured(record);
    int last = measured.size() - 1;
    if (last > 0
        && 2 * measured.get(last).value(Metric.EVALUATIONS)
            < measured.get(0).value(Metric.EVALUATIONS)) {
      measured = measured.subList(0, last); // it was cut too short for its mean to say much
    }
    return measured.size() > 1
        ? Optional.of(learning(record, measured.get(0), measured.get(measured.size() - 1)))
        : Optional.empty();
  }

  private static Diagnostic learning(
      RunSnapshot record, EpochsFile.Epoch from, EpochsFile.Epoch to) {
    Metric mean = Metric.mean(record.objectives());
    Objectives shown = record.shown();
    double first = ShownObjectives.value(record.objectives(), shown, from.value(mean));
    double last = ShownObjectives.value(record.objectives(), shown, to.value(mean));
    Objective objective = shown.main();
    return new Diagnostic(
        objective.cost(last) < objective.cost(first)
            ? Diagnostic.Severity.SUCCESS
            : Diagnostic.Severity.NOTE,
        "trend",
        "The mean %s%s went from %s in %s to %s in epoch %d."
            .formatted(
                objective.name(),
                record.ranksAllTrials() ? "" : " of sampled " + record.presentation().noun() + "s",
                objective.text(first),
                from.epoch() == 1 ? "the first epoch" : "epoch " + from.epoch(),
                objective.text(last),
                to.epoch()));
  }

  static String sentence(String text) {
    return Character.toUpperCase(text.charAt(0)) + text.substring(1);
  }
}
