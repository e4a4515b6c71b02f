package org.actornas.runs;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.results.EpochsFile;
import org.actornas.runs.results.Metric;
import org.actornas.runs.results.ShownObjectives;

/**
 * The facts about a run that a list of runs shows.
 *
 * @param shown the {@linkplain RunSnapshot#shown objectives for people}
 * @param epochs the finished epochs
 * @param remaining the estimated time until a running search ends
 */
public record RunOutline(
    RunState state,
    Asked plan,
    Objectives objectives,
    Objectives shown,
    List<EpochsFile.Epoch> epochs,
    Reached reached,
    Optional<Duration> remaining) {

  /**
   * What the search was asked to do.
   *
   * @param corpus the name of the text; empty if the problem has none
   */
  public record Asked(String strategy, long seed, String corpus, int epochs) {}

  /**
   * What the search has reached.
   *
   * @param trials the {@linkplain RunSnapshot#trials trials} of a program. With shared weights,
   *     they are not all read
   * @param failed the number of a program's trials that have failed
   * @param isTrained whether the best value is that of a model of the finals
   */
  public record Reached(double best, long trials, long failed, boolean isTrained) {
    static Reached of(Objectives objectives, Ranking ranking, List<Trial> history) {
      return new Reached(
          RunOutline.best(objectives, ranking),
          RunSnapshot.trials(history),
          objectives.span() == Objectives.Span.SEARCH
              ? RunSnapshot.trials(
                  history.stream().filter(one -> one.result().hasFailed()).toList())
              : 0,
          ranking.best().map(Ranking.Entry::trial).filter(objectives::isWinner).isPresent());
    }
  }

  public static RunOutline of(RunSnapshot record, Optional<RunProgress> progress) {
    Reached reached = Reached.of(record.objectives(), record.ranking(), record.history());
    Plan plan = record.plan();
    return new RunOutline(
        record.state(),
        new Asked(
            plan.strategy().label(), plan.seed(), name(record.corpus()), record.epochsPlanned()),
        record.objectives(),
        record.shown(),
        record.epochs(),
        progress
            .map(RunProgress::finalist)
            .map(best -> new Reached(best, reached.trials(), reached.failed(), true))
            .orElse(reached),
        progress.flatMap(RunProgress::remaining));
  }

  /**
   * Outlines a finished search without its plan, which takes longer to read than all its other
   * files.
   *
   * @param results the end of the history, with all its {@linkplain Objectives#isResult results}
   */
  static RunOutline finished(
      RunFacts facts, Objectives objectives, List<EpochsFile.Epoch> epochs, List<Trial> results) {
    return new RunOutline(
        RunState.FINISHED,
        new Asked(facts.strategy(), facts.seed(), name(facts.corpus()), facts.epochs()),
        objectives,
        ShownObjectives.of(objectives, results),
        epochs,
        Reached.of(
            objectives, objectives.rank(objectives.deciding(results, epochs.size())), results),
        Optional.empty());
  }

  /**
   * The value of the best architecture; NaN until a {@linkplain Objectives#isResult result} meets
   * the constraints.
   */
  public double best() {
    return reached.best();
  }

  private static double best(Objectives objectives, Ranking ranking) {
    return ranking
        .best()
        .map(Ranking.Entry::trial)
        .filter(objectives::isResult)
        .filter(trial -> objectives.violation(trial.result()) == 0)
        .map(objectives::of)
        .orElse(Double.NaN);
  }

  private static String name(Optional<CorpusFacts> corpus) {
    return corpus.map(CorpusFacts::name).orElse("");
  }

  /** Converts a value of this outline to the {@link #shown} objective. */
  public double shownValue(double value) {
    return ShownObjectives.value(objectives, shown, value);
  }

  /** The mean of the objective in each epoch. */
  public List<Double> curve() {
    return epochs.stream().map(epoch -> epoch.value(Metric.mean(objectives))).toList();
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
