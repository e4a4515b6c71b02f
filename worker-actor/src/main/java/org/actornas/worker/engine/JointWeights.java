package org.actornas.worker.engine;

import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.ToIntFunction;
import org.actornas.protocol.weights.Bfloat16;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;

/**
 * The weights of a model that several workers train together, as they were when the workers last
 * met. They are the same on all of them, bit for bit. An optimizer's state stays with its worker.
 */
public final class JointWeights {
  private final Engine.Listener worker;
  private final ToIntFunction<BlockName> columns;
  private final Map<BlockName, float[]> common;
  private final float momentum;
  private final Map<BlockName, float[]> velocities = new HashMap<>();

  /**
   * @param start the weights with which all workers begin. The arrays do not change
   * @param columns returns the length of a block's rows
   * @param momentum Nesterov's, on the mean deltas of one lease. The rate falls by half of it
   */
  public JointWeights(
      Engine.Listener worker,
      Map<BlockName, float[]> start,
      ToIntFunction<BlockName> columns,
      float momentum) {
    this.momentum = momentum;
    this.worker = worker;
    this.columns = columns;
    this.common = new HashMap<>(start);
  }

  /**
   * Waits for the other workers, and returns the weights with which all go on.
   *
   * @param step the minibatches of the training that are done
   * @param trained at least the weights that this worker has changed; empty if its training has
   *     diverged
   * @return empty if the training of any worker has diverged
   */
  public Map<BlockName, float[]> meet(long step, Map<BlockName, float[]> trained) {
    List<BlockDelta> deltas =
        trained.entrySet().stream()
            .filter(block -> common.containsKey(block.getKey()))
            .map(block -> delta(block.getKey(), block.getValue()))
            .toList();
    List<BlockDelta> mean = worker.average(step, deltas);
    for (BlockDelta delta : mean) {
      float[] before = base(delta.name());
      float[] next = step(before, delta);
      common.put(delta.name(), Arrays.equals(before, next) ? before : next);
    }
    return mean.isEmpty() ? Map.of() : Map.copyOf(common);
  }

  private float[] step(float[] before, BlockDelta mean) {
    float[] next = new float[before.length];
    if (momentum == 0) { // a large model has no room for velocities
      for (int i = 0; i < next.length; i++) {
        next[i] = before[i] + Bfloat16.at(mean.values(), i);
      }
      return next;
    }
    float[] velocity = velocities.computeIfAbsent(mean.name(), any -> new float[before.length]);
    for (int i = 0; i < next.length; i++) {
      float delta = Bfloat16.at(mean.values(), i);
      velocity[i] = momentum * velocity[i] + delta;
      next[i] = before[i] + (1 - momentum / 2) * (delta + momentum * velocity[i]);
    }
    return next;
  }

  private BlockDelta delta(BlockName name, float[] trained) {
    return BlockDelta.between(
        new BlockValue(name, 0, base(name)), trained.clone(), columns.applyAsInt(name));
  }

  private float[] base(BlockName name) {
    return Objects.requireNonNull(common.get(name), "another worker has another model");
  }
}
