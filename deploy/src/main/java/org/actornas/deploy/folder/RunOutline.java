package org.actornas.deploy.folder;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.actornas.controller.recorder.EpochsFile;
import org.actornas.controller.search.Metric;
import org.actornas.deploy.config.SearchConfig;
import org.actornas.deploy.recurrent.RecurrentProblem;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;

/**
 * The facts about a run that a list of runs shows.
 *
 * @param epochs the finished epochs
 * @param best the reward of a program's best architecture, or the lowest perplexity of a candidate
 *     on the whole validation split; NaN if there is none
 * @param remaining the estimated time until a running search ends
 * @param changed when the search wrote its last result
 */
public record RunOutline(
    RunState state,
    Asked plan,
    Objectives objectives,
    List<EpochsFile.Epoch> epochs,
    double best,
    Optional<Duration> remaining,
    Instant changed) {

  /**
   * What the search was asked to do.
   *
   * @param corpus the name of the text; empty if a program evaluates the architectures
   */
  public record Asked(String strategy, long seed, String corpus, int epochs) {}

  public static RunOutline of(RunSnapshot record, Instant now) {
    SearchConfig config = record.config();
    return new RunOutline(
        record.state(),
        new Asked(
            config.run().strategy().label(),
            config.run().seed(),
            record.isByProgram()
                ? ""
                : record.corpus().map(CorpusFacts::name).orElse(config.corpus().path()),
            record.epochsPlanned()),
        record.objectives(),
        record.epochs(),
        best(record.isByProgram(), record.history(), record.epochs().size()),
        RemainingTime.of(record, now),
        record.changed());
  }

  /**
   * Outlines a finished search without its configuration, which takes longer to read than all its
   * other files.
   *
   * @param history all evaluations of a program, or at least the final candidates of cells
   */
  static RunOutline finished(
      RunFacts facts, List<EpochsFile.Epoch> epochs, List<Trial> history, Instant changed) {
    boolean isByProgram =
        facts.corpus().isEmpty() || history.stream().anyMatch(line -> line.report().isPresent());
    return new RunOutline(
        RunState.FINISHED,
        new Asked(
            facts.strategy(),
            facts.seed(),
            isByProgram ? "" : facts.corpus().orElseThrow().name(),
            facts.epochs()),
        isByProgram
            ? Objectives.REWARD
            : new Objectives(RecurrentProblem.PERPLEXITY, Objectives.Span.STAGE),
        epochs,
        best(isByProgram, history, epochs.size()),
        Optional.empty(),
        changed);
  }

  private static double best(boolean isByProgram, List<Trial> history, int epochs) {
    List<Trial> ranked =
        isByProgram
            ? history
            : history.stream()
                .filter(cell -> cell.stage() == Phase.DERIVATION && cell.epoch() == epochs)
                .toList();
    return Trial.best(ranked, 1).stream()
        .mapToDouble(line -> isByProgram ? line.reward() : line.perplexity())
        .findFirst()
        .orElse(Double.NaN);
  }

  public boolean isByProgram() {
    return objectives.span() == Objectives.Span.SEARCH;
  }

  /** The mean reward or the mean perplexity of each epoch. */
  public List<Double> curve() {
    Metric quality = isByProgram() ? Metric.MEAN_REWARD : Metric.MEAN_PERPLEXITY;
    return epochs.stream().map(epoch -> epoch.value(quality)).toList();
  }

  /** The last value of the {@link #curve}; NaN if no epoch has finished. */
  public double mean() {
    return epochs.isEmpty() ? Double.NaN : curve().get(epochs.size() - 1);
  }

  /** The time that the finished epochs took. */
  public Duration elapsed() {
    return Duration.ofMillis(
        (long) (1000 * epochs.stream().mapToDouble(EpochsFile.Epoch::seconds).sum()));
  }
}
