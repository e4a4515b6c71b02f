package org.actornas.weights.block;

/**
 * The rate and the momentum with which the store applies a round. With the mean delta g, the step
 * is Nesterov's: {@code m = momentum * m + g}, and then {@code w += rate * (g + momentum * m)}.
 * This is DiLoCo (Douillard et al., 2023, arXiv 2311.08105).
 */
public record OuterRule(float rate, float momentum) {
  private static final double GAIN_OF_ONE = 2;
  private static final double GAIN_PER_MINIBATCH = 2;
  private static final double MAX_GAIN = 10;

  /**
   * Chooses the rule for a round. A delta that is the same in every round is applied {@code gain =
   * rate / (1 - momentum)} times. So is its noise. The gain grows with the square root of the
   * number of pushes, so that the noise per minibatch stays the same. Short leases limit it,
   * because their deltas differ too little.
   *
   * @param pushes the number of pushes in the round
   * @param minibatches the mean number of minibatches in a push
   * @param strength 1 for the usual rule, down to 0 for rate 1 without momentum
   */
  static OuterRule of(int pushes, double minibatches, double strength) {
    double rate = 1 + strength * (Math.min(1, Math.sqrt(Math.sqrt(pushes)) / 2) - 1);
    double usual =
        Math.min(
            MAX_GAIN, Math.min(GAIN_OF_ONE * Math.sqrt(pushes), GAIN_PER_MINIBATCH * minibatches));
    double gain = 1 + strength * (usual - 1);
    return new OuterRule((float) rate, (float) (1 - rate / gain));
  }

  /**
   * Takes a step. The arguments {@code weights} and {@code before} do not change.
   *
   * @param before the momentum before the step
   * @param mean the mean delta, which is overwritten with the momentum after the step
   * @return the weights after the step
   */
  float[] step(float[] weights, float[] before, float[] mean) {
    float[] next = new float[weights.length];
    for (int i = 0; i < next.length; i++) {
      float delta = mean[i];
      mean[i] = momentum * before[i] + delta;
      next[i] = weights[i] + rate * (delta + momentum * mean[i]);
    }
    return next;
  }
}
