package org.actornas.strategies.proposal;

/**
 * The exponential moving average of the rewards. REINFORCE subtracts it from each reward to lower
 * the variance of the gradient. Immutable.
 *
 * <p>Each reward changes the baseline: {@code b <- decay * b + (1 - decay) * reward}. The first
 * reward initializes b, so the first advantage is 0. The advantage is {@code reward - b} with the
 * <em>updated</em> b. Both public implementations of ENAS do the same: the TensorFlow one, and the
 * PyTorch one that Adam &amp; Lorraine extended. With the old b, the advantage would be larger by
 * the factor {@code 1 / decay}.
 *
 * @param decay the weight of the old value, in [0, 1); 0.95 in the paper
 * @param value the average so far; 0 before the first reward
 * @param rewards the number of rewards so far
 */
public record Baseline(double decay, double value, long rewards) {
  public Baseline {
    if (!(decay >= 0 && decay < 1)) {
      throw new IllegalArgumentException(
          "a baseline's decay must be at least 0 and below 1, but is " + decay);
    }
  }

  /** The baseline before any reward. */
  public static Baseline empty(double decay) {
    return new Baseline(decay, 0, 0);
  }

  /**
   * Returns the baseline after another reward.
   *
   * @throws IllegalArgumentException if the reward is not finite
   */
  public Baseline next(double reward) {
    if (!Double.isFinite(reward)) {
      throw new IllegalArgumentException("a reward must be finite, but is " + reward);
    }
    double updated = rewards == 0 ? reward : decay * value + (1 - decay) * reward;
    return new Baseline(decay, updated, rewards + 1);
  }

  /**
   * Returns {@code reward - value}. The baseline must already have been updated with this reward.
   */
  public double advantage(double reward) {
    return reward - value;
  }
}
