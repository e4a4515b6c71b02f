package org.actornas.protocol.weights;

import java.util.List;
import java.util.Map;
import org.actornas.protocol.work.Outcome;

/**
 * The shared weights at one moment.
 *
 * @param version how many pushes the store had applied
 * @param lastPushes the outcomes of the latest pushes, keyed by task ID. There is one entry per
 *     training cursor
 */
public record WeightsSnapshot(
    long version,
    List<BlockValue> blocks,
    Map<Long, Outcome.Trained> lastPushes,
    OptimizerState optimizer) {
  public WeightsSnapshot {
    blocks = List.copyOf(blocks);
    lastPushes = Map.copyOf(lastPushes);
  }

  /** Weights that no round has changed. */
  public WeightsSnapshot(
      long version, List<BlockValue> blocks, Map<Long, Outcome.Trained> lastPushes) {
    this(version, blocks, lastPushes, OptimizerState.NEW);
  }

  /** The weights before the first push. */
  public static WeightsSnapshot untrained(List<BlockValue> blocks) {
    return new WeightsSnapshot(0, blocks, Map.of());
  }
}
