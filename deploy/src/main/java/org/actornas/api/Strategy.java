package org.actornas.api;

import java.util.List;
import java.util.random.RandomGenerator;

/** Chooses the architectures that a search evaluates. */
@FunctionalInterface
public interface Strategy {

  /**
   * An evaluated architecture and its reward.
   *
   * @param reward the reward, or negative infinity if the evaluation failed. If it was stopped
   *     early, its last reward is lowered until it is below those of all complete evaluations
   */
  record Result(Choices choices, double reward) {}

  /** Creates valid architectures for the search. */
  interface Space {
    /** Returns a random architecture. */
    Choices draw(RandomGenerator random);

    /** Returns a copy of {@code parent} with one randomly chosen decision changed. */
    Choices mutate(Choices parent, RandomGenerator random);
  }

  /**
   * Proposes the next architecture to evaluate. With several workers, some earlier proposals have
   * no result yet. After a resume, {@code results} also contains the results from before the
   * interruption. If the search has already tried a proposal, it calls this method again, and
   * finally takes a similar architecture.
   *
   * @param results the last 1,000 results, the newest last
   * @param random the source of random numbers. A search is reproducible only if the strategy uses
   *     no other source
   */
  Choices propose(List<Result> results, Space space, RandomGenerator random);
}
