package org.actornas.programs.supernet;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import org.actornas.protocol.weights.BlockName;

/**
 * The mean of the last weights of a lease. It has less of the noise of a high learning rate, which
 * would otherwise decide a comparison.
 */
final class MeanWeights {
  private static final int SAMPLES = 5;

  /** The samples lie this share of the whole training apart. */
  private static final double DISTANCE = 0.04;

  private final long until;
  private final long distance;
  private final Map<BlockName, float[]> mean = new HashMap<>();
  private int count;

  MeanWeights(long from, long until) {
    this.until = until;
    this.distance = Math.max(1, Math.min((long) (DISTANCE * until), (until - from) / SAMPLES));
  }

  /** Returns the first step with a sample after so many minibatches. */
  long after(long minibatches) {
    return until - distance * Math.min(SAMPLES - 1, (until - minibatches - 1) / distance);
  }

  /** Ignores weights before the first sample. */
  void add(long minibatches, Map<BlockName, float[]> blocks, Predicate<BlockName> isState) {
    if (minibatches >= after(0)) {
      count++;
      blocks.forEach(
          (name, values) -> mean.put(name, isState.test(name) ? values : added(name, values)));
    }
  }

  private float[] added(BlockName name, float[] values) {
    float[] own = mean.computeIfAbsent(name, any -> values.clone());
    for (int i = 0; i < own.length; i++) {
      own[i] += (values[i] - own[i]) / count;
    }
    return own;
  }

  /** The mean weights, with the latest state. */
  Map<BlockName, float[]> blocks() {
    return mean;
  }
}
