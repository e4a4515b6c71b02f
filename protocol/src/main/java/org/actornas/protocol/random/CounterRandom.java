package org.actornas.protocol.random;

import java.util.random.RandomGenerator;

/**
 * A deterministic source of random numbers, keyed by seed, purpose and counter. The same numbers
 * can be reproduced after a crash or on another machine. The algorithm is SplitMix64.
 *
 * @param seed the run's seed
 */
public record CounterRandom(long seed) {
  private static final long GOLDEN_GAMMA = 0x9E3779B97F4A7C15L;

  /** Identifies what the random numbers are used for. Each purpose has its own sequence. */
  public enum Purpose {
    INITIAL_WEIGHTS(1),
    INITIAL_POLICY(2),
    ARCHITECTURE(3),
    BUFFER_SAMPLE(4),
    BUFFER_REPLACEMENT(5),
    DROPOUT(6),
    WITHIN_BINS(7),
    REPAIR(8),
    FAIR_TURNS(9),
    PERMUTATION(20);

    private final long key;

    Purpose(long key) {
      this.key = key;
    }
  }

  /** A new generator, which gives the same numbers for the same purpose and counter. */
  public RandomGenerator at(Purpose purpose, long counter) {
    return new SplitMix64(mix(mix(seed + GOLDEN_GAMMA * purpose.key) + GOLDEN_GAMMA * counter));
  }

  private static long mix(long z) {
    z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
    z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
    return z ^ (z >>> 31);
  }

  /**
   * Implements every {@link RandomGenerator} method that this program uses, so that the numbers do
   * not depend on the JDK.
   */
  private static final class SplitMix64 implements RandomGenerator {
    private long state;

    SplitMix64(long state) {
      this.state = state;
    }

    @Override
    public long nextLong() {
      state += GOLDEN_GAMMA;
      return mix(state);
    }

    @Override
    public int nextInt() {
      return (int) (nextLong() >>> 32);
    }

    /** Uniform in [0, bound), by rejection sampling. */
    @Override
    public int nextInt(int bound) {
      if (bound <= 0) {
        throw new IllegalArgumentException("bound must be positive, but is " + bound);
      }
      while (true) {
        int bits = nextInt() >>> 1;
        int value = bits % bound;
        if (bits - value + (bound - 1) >= 0) {
          return value;
        }
      }
    }

    /** Uniform in [0, 1), a multiple of 2^-24. */
    @Override
    public float nextFloat() {
      return (nextLong() >>> 40) * 0x1.0p-24f;
    }
  }
}
