package org.actornas.deploy.web;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.actornas.controller.search.EvaluatedArchitecture;
import org.actornas.controller.search.Metric;
import org.actornas.deploy.config.SearchConfig;
import org.actornas.deploy.evidence.RecordedRun;
import org.actornas.deploy.evidence.RunRecord;
import org.actornas.deploy.evidence.UnreadableRunException;
import org.actornas.deploy.run.CorpusFacts;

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
 * @param bestReward the highest reward so far; NaN unless {@code byProgram} is true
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

  static RunSummary of(RecordedRun run, Instant now) {
    try {
      return of(run.name(), run.read(), now);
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

  static RunSummary of(String name, RunRecord record, Instant now) {
    SearchConfig config = record.config();
    return new RunSummary(
        name,
        record.state().label(),
        "",
        config.run().strategy().label(),
        config.run().seed(),
        record.isByProgram()
            ? ""
            : record.corpus().map(CorpusFacts::name).orElse(config.corpus().path()),
        record.epochs().size(),
        config.search().epochs(),
        record.latest(Metric.MEAN_PERPLEXITY),
        record.bestPerplexity(),
        record.elapsed().toMillis() / 1000.0,
        record.remaining(now).map(Duration::toMillis).map(ms -> ms / 1000.0).orElse(Double.NaN),
        record.changed().toString(),
        record.epochs().stream().map(epoch -> epoch.value(record.quality())).toList(),
        record.isByProgram() ? record.latest(Metric.MEAN_REWARD) : Double.NaN,
        record.isByProgram()
            ? record.best().map(EvaluatedArchitecture::reward).orElse(Double.NaN)
            : Double.NaN,
        record.isByProgram());
  }
}
