package org.actornas.languagemodel.training;

import java.util.Optional;
import org.actornas.protocol.trial.Objective;

/**
 * An immutable snapshot of a training run's progress. This class also decides how the learning rate
 * changes and when averaging starts.
 *
 * @param epoch the current epoch, from 1
 * @param learningRate the learning rate of this epoch
 * @param secondsSpent the time spent on training and validation, including the time before the run
 *     was resumed
 */
public record TrainingProgress(
    int epoch, Pass pass, Steps steps, float learningRate, Best best, double secondsSpent) {

  /**
   * The current pass over the training split.
   *
   * @param position the position in the streams at which the next step starts
   * @param lossSum the total loss in this epoch in nats, excluding dropped steps
   * @param tokens the number of tokens in this epoch, without dropped steps
   */
  public record Pass(int position, double lossSum, long tokens) {}

  /**
   * Step counts for the whole run.
   *
   * @param taken the number of steps since the start of the run. This number also seeds the dropout
   *     masks
   * @param dropped the number of steps whose loss or gradient was not finite
   * @param averaged the number of steps whose weights are in the running average; 0 before
   *     averaging starts
   */
  public record Steps(long taken, long dropped, long averaged) {}

  /**
   * The best validation so far.
   *
   * @param perplexity the lowest validation perplexity; infinity before the first validation
   * @param epoch the epoch with the lowest validation perplexity; 0 before the first validation
   * @param withoutGain the number of epochs in a row without a new lowest perplexity. The count
   *     starts again when averaging starts
   */
  public record Best(double perplexity, int epoch, int withoutGain) {}

  public static TrainingProgress start(TrainingSettings.Descent descent) {
    return new TrainingProgress(
        1,
        new Pass(0, 0, 0),
        new Steps(0, 0, 0),
        descent.learningRate(),
        new Best(Double.POSITIVE_INFINITY, 0, 0),
        0);
  }

  /** Whether weight averaging has started. If so, validation uses the averaged weights. */
  public boolean averaging() {
    return steps.averaged() > 0;
  }

  /** The training perplexity of this epoch so far, with dropout; NaN before the first step. */
  public double trainPerplexity() {
    return Math.exp(pass.lossSum() / pass.tokens());
  }

  /** The training perplexity since an earlier moment, within this epoch; NaN without a step. */
  public double perplexitySince(TrainingProgress earlier) {
    return earlier.epoch < epoch
        ? trainPerplexity()
        : Math.exp(
            (pass.lossSum() - earlier.pass.lossSum()) / (pass.tokens() - earlier.pass.tokens()));
  }

  public int epochsDone() {
    return epoch - 1;
  }

  /**
   * The progress after a step.
   *
   * @param positions how far the step advanced in the streams
   * @param loss the step's mean loss per token
   */
  TrainingProgress step(int positions, long stepTokens, double loss, boolean applied) {
    int position = pass.position() + positions;
    Pass nextPass =
        applied
            ? new Pass(position, pass.lossSum() + loss * stepTokens, pass.tokens() + stepTokens)
            : new Pass(position, pass.lossSum(), pass.tokens());
    Steps nextSteps =
        new Steps(
            steps.taken() + 1,
            steps.dropped() + (applied ? 0 : 1),
            steps.averaged() + (averaging() && applied ? 1 : 0));
    return new TrainingProgress(epoch, nextPass, nextSteps, learningRate, best, secondsSpent);
  }

  /** Lets the last step stand for all minibatches up to a number. */
  TrainingProgress countedAs(long taken, boolean applied) {
    long dropped = steps.dropped() + (applied ? 0 : taken - steps.taken());
    return new TrainingProgress(
        epoch, pass, new Steps(taken, dropped, steps.averaged()), learningRate, best, secondsSpent);
  }

  /** Whether a validation perplexity is the lowest so far. */
  boolean improves(double perplexity) {
    return Objective.PERPLEXITY.isBetter(perplexity, best.perplexity());
  }

  /**
   * The progress after an epoch, with the learning rate of the next epoch.
   *
   * @param perplexity the perplexity on the validation split. NaN never counts as an improvement
   */
  TrainingProgress endEpoch(double perplexity, TrainingSettings.Descent descent) {
    boolean gain = improves(perplexity);
    int fruitless = gain ? 0 : best.withoutGain() + 1;
    boolean starts =
        !averaging() && descent.averageAfter() > 0 && fruitless >= descent.averageAfter();
    boolean decays =
        !averaging()
            && !starts
            && ((descent.decayAfterEpoch() > 0 && epoch >= descent.decayAfterEpoch())
                || (descent.decayOnPlateau() && !gain));
    return new TrainingProgress(
        epoch + 1,
        new Pass(0, 0, 0),
        new Steps(steps.taken(), steps.dropped(), starts ? 1 : steps.averaged()),
        decays ? learningRate * descent.decay() : learningRate,
        gain
            ? new Best(perplexity, epoch, 0)
            : new Best(best.perplexity(), best.epoch(), starts ? 0 : fruitless),
        secondsSpent);
  }

  /** The progress after an epoch that was not validated. */
  TrainingProgress nextPass() {
    return new TrainingProgress(
        epoch + 1, new Pass(0, 0, 0), steps, learningRate, best, secondsSpent);
  }

  TrainingProgress spent(double seconds) {
    return new TrainingProgress(epoch, pass, steps, learningRate, best, seconds);
  }

  /** The progress after a validation in the middle of an epoch. */
  TrainingProgress validated(double perplexity) {
    Best now = improves(perplexity) ? new Best(perplexity, epoch, 0) : best;
    return new TrainingProgress(epoch, pass, steps, learningRate, now, secondsSpent);
  }

  /** The limit that ends the training here; empty if it goes on. */
  public Optional<EndReason> reached(TrainingSettings.Limits limits) {
    if (epochsDone() >= limits.maxEpochs()) {
      return Optional.of(EndReason.MAX_EPOCHS);
    }
    if (limits.patience() > 0 && best.withoutGain() >= limits.patience()) {
      return Optional.of(EndReason.NO_GAIN);
    }
    return Optional.empty();
  }
}
