package org.actornas.deploy.folder;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.actornas.controller.search.Metric;
import org.actornas.deploy.config.SearchConfig;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Phase;
import org.jspecify.annotations.Nullable;

/**
 * Estimates when a search ends. The estimate assumes that each remaining epoch takes as long as the
 * last one. For training candidates from scratch, it assumes the average speed of the search so
 * far. For scoring them, it assumes three times that speed. Not thread-safe.
 */
public final class RemainingTime {
  /**
   * How many times faster scoring is than training. Scoring has no backward pass, which takes about
   * twice as long as the forward pass.
   */
  private static final int SCORING_SPEEDUP = 3;

  private final double scoringTokens;
  private final double retrainingTokens;
  private @Nullable Duration lastEpoch;
  private Duration epochBegan = Duration.ZERO;

  /** The name of the phase that is being timed; empty until the last epoch has ended. */
  private String counted = "";

  /** The number of tasks already done when timing of this phase began. */
  private int doneBefore;

  private Duration countingBegan = Duration.ZERO;

  /** Number of tasks in this phase that are done. It last changed at {@link #doneSince}. */
  private int done;

  private Duration doneSince = Duration.ZERO;

  /**
   * @param scoringTokens the number of tokens needed to score all candidates
   * @param retrainingTokens the number of tokens needed to train candidates from scratch
   */
  public RemainingTime(double scoringTokens, double retrainingTokens) {
    this.scoringTokens = scoringTokens;
    this.retrainingTokens = retrainingTokens;
  }

  /**
   * Creates the estimate for a search that has all its candidates before it.
   *
   * @param corpus the corpus of the shared weights; empty if there are none
   */
  public static RemainingTime of(SearchConfig config, Optional<CorpusFacts> corpus) {
    return of(config, corpus, 1, config.search().candidates().retrained());
  }

  private static RemainingTime of(
      SearchConfig config, Optional<CorpusFacts> corpus, double unscored, int retrainings) {
    return new RemainingTime(
        unscored
            * config.search().candidates().passes()
            * corpus.map(CorpusFacts::validTokens).orElse(0),
        (double) retrainings
            * config.study().retrainEpochs()
            * corpus.map(CorpusFacts::trainTokens).orElse(0));
  }

  /**
   * Estimates from the files of a run, which give the speed of the last epoch. Empty if the search
   * is not running or no epoch has finished.
   */
  static Optional<Duration> of(RunSnapshot run, Instant now) {
    if (run.state() != RunState.RUNNING || run.epochs().isEmpty()) {
      return Optional.empty();
    }
    SearchConfig config = run.config();
    double millis = 1000 * run.epochs().get(run.epochs().size() - 1).seconds();
    double tokens =
        config.model().bpttSteps()
            * (run.latest(Metric.MINIBATCHES) * config.model().batch()
                + run.latest(Metric.EVALUATIONS) * config.evaluation().batch());
    return Optional.of(
        of(
                config,
                run.sharedCorpus(),
                run.scoringLeft(),
                Math.max(0, run.cellsToRetrain() - run.retrained()))
            .left(
                config.search().epochs() - run.epochs().size(),
                Duration.ofMillis(Math.round(millis)),
                Duration.between(run.epochEnded(), now),
                millis / Math.max(1, tokens)));
  }

  /**
   * Records that an epoch has ended.
   *
   * @param elapsed the time since the search began or was resumed
   */
  public void epochEnded(Duration took, Duration elapsed) {
    lastEpoch = took;
    epochBegan = elapsed;
  }

  /**
   * Returns the remaining time, or null if there is no estimate yet. The first estimate needs a
   * finished epoch. After the last epoch, each phase has an estimate only once one of its tasks has
   * finished.
   *
   * @param elapsed the time since the search began or was resumed
   * @param tokens the number of tokens processed in that time
   */
  public @Nullable Duration estimate(Standing now, Duration elapsed, long tokens) {
    double perToken = (double) elapsed.toMillis() / Math.max(1, tokens);
    Phase phase = Phase.labelled(now.phase());
    if (phase.compareTo(Phase.DERIVATION) >= 0) {
      Duration left = restOfPhase(now, elapsed);
      return left != null && phase == Phase.DERIVATION
          ? left.plusMillis((long) (perToken * retrainingTokens))
          : left;
    }
    return lastEpoch == null
        ? null
        : left(now.epochs() - now.epoch() + 1, lastEpoch, elapsed.minus(epochBegan), perToken);
  }

  /**
   * The time of the unfinished epochs, the first of which has run for a while, and of the
   * candidates.
   */
  private Duration left(int epochs, Duration each, Duration inEpoch, double millisPerToken) {
    long inEpochs = epochs * each.toMillis() - Math.min(inEpoch.toMillis(), each.toMillis());
    double tokens = scoringTokens / SCORING_SPEEDUP + retrainingTokens;
    return Duration.ofMillis(Math.max(0, inEpochs) + (long) (millisPerToken * tokens));
  }

  private @Nullable Duration restOfPhase(Standing now, Duration elapsed) {
    int left = now.total() - now.done();
    if (left == 0) {
      return Duration.ZERO;
    }
    if (!counted.equals(now.phase())) {
      counted = now.phase();
      doneBefore = now.done();
      countingBegan = elapsed;
      done = now.done();
    }
    if (done < now.done()) {
      done = now.done();
      doneSince = elapsed;
    }
    if (done == doneBefore) {
      return null;
    }
    Duration each = doneSince.minus(countingBegan).dividedBy(done - doneBefore);
    Duration rest = each.multipliedBy(left).minus(elapsed.minus(doneSince));
    return rest.isNegative() ? Duration.ZERO : rest;
  }
}
