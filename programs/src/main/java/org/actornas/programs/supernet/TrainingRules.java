package org.actornas.programs.supernet;

/**
 * How the program of a supernet trains.
 *
 * @param uniformShare the share of the shared training in which all options take turns
 * @param designs whether simple designs and their mixtures enter the finals
 * @param soapSize the longest side of a matrix that search_model rotates in a model's own training
 * @param teamMomentum Nesterov's, on the mean changes of workers that train one model together
 * @param extracts whether the program builds each finalist as a model of its own, whose untrained
 *     weights compete too
 */
public record TrainingRules(
    Rate rate,
    float uniformShare,
    boolean designs,
    int soapSize,
    float teamMomentum,
    boolean extracts) {
  // The moving average of the weights covers one of so many parts of a training, in about so many
  // samples.
  private static final int AVERAGED_PART = 10;
  private static final int SAMPLES = 12;

  /** How far the average moves towards the weights after a step; 0 between two samples. */
  static double shareInAverage(long step) {
    long window = Math.max(1, step / AVERAGED_PART);
    long distance = Long.highestOneBit(Math.max(1, window / SAMPLES));
    return step % distance == 0 ? (double) distance / window : 0;
  }

  /**
   * Changes the program's learning rates.
   *
   * @param factor multiplies each rate
   * @param warmUp the minibatches in which the rate of each training rises from 0
   * @param other a further factor with which one design enters the finals; 1 for none
   */
  public record Rate(float factor, int warmUp, float other) {
    /** The factor on the learning rate after some minibatches. */
    double after(long minibatches) {
      return factor * Math.min(1, (minibatches + 1.0) / (warmUp + 1));
    }
  }
}
