package org.actornas.controller.search;

import org.actornas.protocol.buffer.MemorySchedule;

/**
 * The schedule of a search.
 *
 * @param epochs number of epochs
 * @param asynchrony what runs in parallel
 * @param memory when the buffer is filled and sampled
 * @param candidates cells sampled at the end
 */
public record SearchSettings(
    int epochs,
    SharedPhase shared,
    ControllerPhase controller,
    Asynchrony asynchrony,
    MemorySchedule memory,
    Candidates candidates) {

  /**
   * The training of the shared weights.
   *
   * @param minibatches S: minibatches of shared training per epoch, each with its own cell; 0 if a
   *     program evaluates the architectures
   * @param minibatchesPerLease minibatches in one lease of shared training
   * @param learningRate the learning rate of the shared weights
   */
  public record SharedPhase(int minibatches, int minibatchesPerLease, LearningRate learningRate) {}

  /**
   * The controller steps.
   *
   * @param steps C: policy updates per epoch
   * @param architecturesPerStep number of cells in a controller step. The policy update averages
   *     over them
   * @param rewardScale the reward of a cell is {@code rewardScale / perplexity}; 80 in the paper
   * @param baselineDecay the decay of the moving average of the rewards, 0.95 in the paper
   */
  public record ControllerPhase(
      int steps, int architecturesPerStep, float rewardScale, float baselineDecay) {}

  /**
   * Returns the settings for a search whose architectures are evaluated by a program. There is no
   * shared training. Each worker gets a new architecture as soon as it is idle, and the policy
   * learns from rewards in the order of arrival, however old they are.
   */
  public SearchSettings byProgram() {
    return new SearchSettings(
        epochs,
        new SharedPhase(0, shared.minibatchesPerLease(), shared.learningRate()),
        controller,
        new Asynchrony(
            Schedule.OVERLAPPED,
            Integer.MAX_VALUE,
            Integer.MAX_VALUE,
            asynchrony.maxImportanceWeight()),
        memory,
        new Candidates(0, 1, 0));
  }

  boolean usesSharedWeights() {
    return shared.minibatches() > 0;
  }

  /**
   * The cells that are sampled at the end. The best one on the whole validation split is the
   * result.
   *
   * @param count number of candidates. If it is 0, the result is the best architecture that the
   *     search has evaluated
   * @param raceSize number of candidates in one task. With 1, each candidate is scored on the whole
   *     split
   * @param retrained how many of the candidates are then trained from scratch
   */
  public record Candidates(int count, int raceSize, int retrained) {
    /**
     * Estimates the number of passes over the validation split needed to score all candidates.
     * Racing cuts the number to about a fifth.
     */
    public int passes() {
      return raceSize == 1 ? count : (count + 4) / 5;
    }
  }

  /**
   * The learning rate of SGD.
   *
   * @param initial rate of the first epochs
   * @param decay factor for each epoch after {@code decayAfterEpoch}
   * @param decayAfterEpoch last epoch with the initial rate
   */
  public record LearningRate(float initial, float decay, int decayAfterEpoch) {
    /** The rate of an epoch, counted from 1. */
    public float at(int epoch) {
      return (float) (initial * Math.pow(decay, Math.max(0, epoch - decayAfterEpoch)));
    }
  }
}
