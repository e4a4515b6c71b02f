package org.actornas.deploy.web;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.actornas.deploy.folder.Run;
import org.actornas.deploy.folder.RunOutline;
import org.actornas.deploy.folder.UnreadableRunException;

/**
 * A run in the page's list.
 *
 * @param problem why the run can't be read; empty if it can
 * @param epochs the number of finished epochs
 * @param meanPerplexity the mean perplexity of the cells in the last finished epoch
 * @param bestPerplexity the lowest perplexity of a candidate on the whole validation split
 * @param seconds the total duration of the finished epochs
 * @param remainingSeconds the estimated time to the end; NaN if unknown
 * @param curve the mean perplexity of each epoch, or mean reward if a program evaluates the
 *     architectures
 * @param meanReward the mean reward of the last finished epoch; NaN unless {@code byProgram} is
 *     true
 * @param bestReward the reward of the best architecture; NaN unless {@code byProgram} is true
 * @param byProgram whether a program evaluates the architectures
 */
record RunSummary(
    String run,
    String state,
    String problem,
    String strategy,
    long seed,
    String corpus,
    int epochs,
    int epochsPlanned,
    double meanPerplexity,
    double bestPerplexity,
    double seconds,
    double remainingSeconds,
    String changed,
    List<Double> curve,
    double meanReward,
    double bestReward,
    boolean byProgram) {

  static RunSummary of(Run run, Instant now) {
    try {
      return of(run.name(), run.outline(now));
    } catch (UnreadableRunException e) {
      double unknown = Double.NaN;
      return new RunSummary(
          run.name(),
          "unreadable",
          String.valueOf(e.getMessage()),
          "",
          0,
          "",
          0,
          0,
          unknown,
          unknown,
          unknown,
          unknown,
          run.changed().toString(),
          List.of(),
          unknown,
          unknown,
          false);
    }
  }

  static RunSummary of(String name, RunOutline run) {
    boolean byProgram = run.isByProgram();
    return new RunSummary(
        name,
        run.state().label(),
        "",
        run.plan().strategy(),
        run.plan().seed(),
        run.plan().corpus(),
        run.epochs().size(),
        run.plan().epochs(),
        byProgram ? Double.NaN : run.mean(),
        byProgram ? Double.NaN : run.best(),
        run.elapsed().toMillis() / 1000.0,
        run.remaining().map(Duration::toMillis).map(ms -> ms / 1000.0).orElse(Double.NaN),
        run.changed().toString(),
        run.curve(),
        byProgram ? run.mean() : Double.NaN,
        byProgram ? run.best() : Double.NaN,
        byProgram);
  }
}
