package org.actornas.languagemodel.training;

/** Receives the progress of a training run, on the thread that trains. */
public interface TrainingListener {
  TrainingListener NONE = new TrainingListener() {};

  /**
   * The perplexities of an epoch.
   *
   * @param train the perplexity in training, over the whole epoch and with dropout
   * @param valid the validation perplexity of the weights, or of their averages if {@link
   *     Epoch#averaging} is true
   * @param best the lowest validation perplexity so far
   */
  record Perplexities(double train, double valid, double best) {}

  /**
   * The result of an epoch.
   *
   * @param epoch the 1-based epoch number
   * @param learningRate the learning rate of this epoch
   * @param tokensPerSecond the speed of training, without the validation
   * @param averaging whether validation used the averaged weights
   * @param secondsSpent the time spent on training and validation since the start of the run, in
   *     seconds
   */
  record Epoch(
      int epoch,
      Perplexities perplexity,
      double learningRate,
      double tokensPerSecond,
      boolean averaging,
      double secondsSpent) {}

  /**
   * Called after each step.
   *
   * @param epoch the 1-based epoch number
   * @param share the completed fraction of the epoch, 0 to 1
   */
  default void step(int epoch, double share) {}

  /** Called after each step, with its loss and its learning rate. */
  default void learned(double loss, double rate) {}

  /** Called after each minibatch of a validation. */
  default void validating() {}

  /** Called after the validation of an epoch. */
  default void epoch(Epoch epoch) {}
}
