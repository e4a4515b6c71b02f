package org.actornas.protocol.weights;

import java.util.random.RandomGenerator;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.random.CounterRandom.Purpose;

/**
 * The initial values of the shared weights: uniform in [-range, range], and zero for biases. The
 * values of a block depend only on the seed and the block's name.
 *
 * @param random the run's source of random numbers
 * @param range the largest absolute value of a weight. It must be positive
 */
public record InitialWeights(CounterRandom random, float range) {

  /** A block's initial values, row-major. */
  public float[] of(BlockName block, WeightsShape.Matrix size) {
    float[] values = new float[size.size()];
    if (block.isBias()) {
      return values;
    }
    RandomGenerator draws = random.at(Purpose.INITIAL_WEIGHTS, block.text().hashCode());
    for (int i = 0; i < values.length; i++) {
      values[i] = (2 * draws.nextFloat() - 1) * range;
    }
    return values;
  }
}
