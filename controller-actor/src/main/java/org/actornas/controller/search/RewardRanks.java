package org.actornas.controller.search;

import java.util.ArrayList;
import java.util.List;

/**
 * Ranks the rewards that the user's program reports. The policy learns from the ranks, so the scale
 * of the rewards does not matter. An extreme reward, such as the loss of a training run that
 * diverged, does no harm.
 */
final class RewardRanks {
  /** The rewards of all programs that succeeded. */
  private final List<Double> rewards = new ArrayList<>();

  void add(double reward) {
    if (!Double.isNaN(reward)) {
      rewards.add(reward);
    }
  }

  /**
   * Returns the rank of a reward among all rewards so far, from -1 to 1. The rank is the fraction
   * of lower rewards minus the fraction of higher rewards.
   *
   * @param reward the reward, or NaN if the program failed. NaN ranks below all rewards
   */
  double of(double reward) {
    if (rewards.isEmpty()) {
      return 0;
    }
    double balance = 0;
    for (double other : rewards) {
      balance += Double.isNaN(reward) ? -1 : Double.compare(reward, other);
    }
    return balance / rewards.size();
  }

  List<Double> snapshot() {
    return List.copyOf(rewards);
  }

  void restore(List<Double> saved) {
    rewards.addAll(saved);
  }
}
