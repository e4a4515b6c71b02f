package org.actornas.languagemodel.model;

import java.util.List;
import java.util.Objects;
import java.util.random.RandomGenerator;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.random.CounterRandom.Purpose;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.BlockValue;

/**
 * The initial values of the shared weights: uniform in [-range, range], and zero for biases. The
 * values of a block depend only on the seed and the block's name.
 *
 * @param random the run's source of random numbers
 * @param range the largest absolute value of a weight. It must be positive
 */
public record InitialWeights(CounterRandom random, float range) {

  /** Every block at version 0. One thread would need seconds to initialize large blocks. */
  public List<BlockValue> of(WeightsShape shape) {
    return shape.blocks().entrySet().parallelStream()
        .map(
            block -> new BlockValue(block.getKey(), 0, of(shape, block.getKey(), block.getValue())))
        .toList();
  }

  /** A block's initial values, row-major. */
  public float[] of(WeightsShape shape, BlockName block) {
    return of(shape, block, Objects.requireNonNull(shape.blocks().get(block)));
  }

  private float[] of(WeightsShape shape, BlockName block, BlockSize size) {
    float[] values = new float[size.size()];
    if (shape.isBias(block)) {
      return values;
    }
    RandomGenerator draws = random.at(Purpose.INITIAL_WEIGHTS, block.text().hashCode());
    for (int i = 0; i < values.length; i++) {
      values[i] = (2 * draws.nextFloat() - 1) * range;
    }
    return values;
  }
}
