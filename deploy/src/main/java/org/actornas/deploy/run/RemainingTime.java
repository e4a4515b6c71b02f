package org.actornas.deploy.run;

import java.time.Duration;
import org.actornas.controller.search.Phase;
import org.actornas.controller.search.SearchSettings;
import org.actornas.protocol.status.Standing;
import org.actornas.worker.corpus.Split;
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

  private final long scoringTokens;
  private final long retrainingTokens;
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
  RemainingTime(long scoringTokens, long retrainingTokens) {
    this.scoringTokens = scoringTokens;
    this.retrainingTokens = retrainingTokens;
  }

  /** Creates the estimate for a search that begins or is resumed now. */
  public static RemainingTime of(SearchParts parts) {
    SearchSettings.Candidates candidates = parts.config().search().candidates();
    long retrainedEpochs = (long) candidates.retrained() * parts.config().study().retrainEpochs();
    return parts
        .sharedCorpus()
        .map(
            text ->
                new RemainingTime(
                    (long) text.tokens(Split.VALID).length * candidates.passes(),
                    text.tokens(Split.TRAIN).length * retrainedEpochs))
        .orElse(new RemainingTime(0, 0));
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
    Duration inEpoch = elapsed.minus(epochBegan);
    double perToken = (double) elapsed.toMillis() / Math.max(1, tokens);
    Duration retraining = Duration.ofMillis((long) (perToken * retrainingTokens));
    Phase phase = Phase.labelled(now.phase());
    if (phase.compareTo(Phase.DERIVATION) >= 0) {
      Duration left = restOfPhase(now, elapsed);
      return left != null && phase == Phase.DERIVATION ? left.plus(retraining) : left;
    }
    if (lastEpoch == null) {
      return null;
    }
    Duration restOfEpoch = lastEpoch.minus(inEpoch);
    return lastEpoch
        .multipliedBy(now.epochs() - now.epoch())
        .plus(restOfEpoch.isNegative() ? Duration.ZERO : restOfEpoch)
        .plusMillis((long) (perToken * scoringTokens / SCORING_SPEEDUP))
        .plus(retraining);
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
