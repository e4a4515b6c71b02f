package org.actornas.analysis.measure;

import java.util.List;

/**
 * Settings of the statistical tests.
 *
 * @param permutations the number of permutations in each Mantel test. The smallest possible p is 1
 *     / (1 + permutations)
 * @param seed the seed of the permutations
 * @param against the names of the rows that the others are compared with, besides random search
 */
public record MeasureSettings(int permutations, long seed, List<String> against) {
  public static final MeasureSettings DEFAULT = new MeasureSettings(999, 1);

  public MeasureSettings(int permutations, long seed) {
    this(permutations, seed, List.of());
  }
}
