package org.actornas.api;

import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the architectures that a search evaluates, also with shared weights.
 *
 * <p>Pass one to {@link SearchBuilder#strategy(Strategy)}, or name its class with {@code nas run
 * --strategy}. Such a class needs a public constructor without parameters. A checkpoint holds the
 * results but no field of the strategy, so derive all state from the results.
 */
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

    /** Returns the choices of each decision by its name, in order. Ranges are left out. */
    default Map<String, List<@Nullable Object>> choices() {
      throw new UnsupportedOperationException("only the space of a search knows its choices");
    }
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
