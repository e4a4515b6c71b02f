package org.actornas.strategies.policy;

import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.Levels;
import org.actornas.protocol.architecture.SearchSpace;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.ReduceSum;
import org.tensorflow.types.TFloat32;

/**
 * Gives the choices of an ordered decision a normal distribution over their ranks, so that a reward
 * also teaches the policy about the neighbours of a choice.
 *
 * <pre>
 * y     = h W / T + G b
 * mean  = reach * tanh(y_0 / reach)
 * sigma = sigma_0 * exp(tanh(y_1 / 5))
 * z_c   = -((rank_c - mean) / sigma)^2 / 2
 * </pre>
 *
 * The ranks count from the middle one. A decision without an order has the logits y.
 */
record OrderedLogits(DecisionLayout layout, float temperature) implements Logits {
  /** G. At the usual learning rate, a trial then moves a mean by about a tenth of its spread. */
  private static final float GAIN = 50;

  /** The spread must change more slowly than the mean, or the policy would settle by chance. */
  private static final float SLOWER = 5;

  /** sigma_0 is at least so many ranks, and at least one of so many parts of all ranks. */
  private static final float LEAST_SPREAD = 1.5f;

  private static final int PARTS = 9;

  /** The mean may lie so many ranks beyond the last one, which then is nearly certain. */
  private static final float BEYOND = 3;

  /** One of so many samples begins with any other unordered choice than the favoured ones. */
  private static final int SAMPLES_PER_DEVIATION = 5;

  private interface Entry {
    float of(int step, int choice);
  }

  @Override
  public Operand<TFloat32> of(
      Ops tf, int first, Operand<TFloat32> product, Operand<TFloat32> bias) {
    Constants constants = new Constants(tf, first, bias.shape());
    Operand<TFloat32> y =
        tf.math.add(
            tf.math.mul(product, tf.constant(1 / temperature)),
            tf.math.mul(bias, tf.constant(GAIN)));
    Operand<TFloat32> mean =
        tf.math.mul(
            tf.math.tanh(
                constants.weighted(y, (step, choice) -> choice == 0 ? 1 / reach(step) : 0)),
            constants.of((step, choice) -> reach(step)));
    Operand<TFloat32> sharpness =
        tf.math.exp(
            tf.math.tanh(constants.weighted(y, (step, choice) -> choice == 1 ? -1 / SLOWER : 0)));
    Operand<TFloat32> distance =
        tf.math.mul(tf.math.sub(constants.of(this::rank), mean), sharpness);
    return tf.math.add(
        tf.math.mul(tf.math.square(distance), constants.of((step, choice) -> curvature(step))),
        tf.math.mul(y, constants.of((step, choice) -> isOrdered(step) ? 0 : 1)));
  }

  /** Builds tensors in the shape of the biases of some decisions. */
  private record Constants(Ops tf, int first, Shape shape) {
    Operand<TFloat32> of(Entry entry) {
      int width = Math.toIntExact(shape.get(-1));
      float[] values = new float[Math.toIntExact(shape.size())];
      for (int i = 0; i < values.length; i++) {
        values[i] = entry.of(first + i / width, i % width);
      }
      return tf.reshape(tf.constant(values), tf.constant(shape));
    }

    /** Sums over the choices, and keeps their dimension. */
    Operand<TFloat32> weighted(Operand<TFloat32> y, Entry weights) {
      return tf.reduceSum(
          tf.math.mul(y, of(weights)),
          tf.constant(shape.numDimensions() - 1),
          ReduceSum.keepDims(true));
    }
  }

  @Override
  public void favour(Architecture choices, float[] bias) {
    int others =
        IntStream.range(0, choices.size())
            .map(step -> isOrdered(step) ? 0 : space().choices(step) - 1)
            .sum();
    for (int step = 0; step < choices.size(); step++) {
      int choice = choices.decision(step);
      if (isOrdered(step)) {
        double share = rank(step, choice) / reach(step);
        double y = reach(step) * Math.log((1 + share) / (1 - share)) / 2;
        bias[step * layout.width()] = (float) y / GAIN;
      } else {
        bias[step * layout.width() + choice] =
            (float) Math.log(SAMPLES_PER_DEVIATION * Math.max(1.0, others)) / GAIN;
      }
    }
  }

  private SearchSpace space() {
    return layout.space();
  }

  private boolean isOrdered(int step) {
    return space().levels(step).isOrdered();
  }

  private float rank(int step, int choice) {
    Levels levels = space().levels(step);
    return choice < levels.count() ? (float) (levels.position(choice) - 0.5) * levels.count() : 0;
  }

  private float reach(int step) {
    return (space().choices(step) - 1) / 2f + BEYOND;
  }

  private float curvature(int step) {
    float spread = Math.max(LEAST_SPREAD, (float) space().choices(step) / PARTS);
    return isOrdered(step) ? -0.5f / (spread * spread) : 0;
  }
}
