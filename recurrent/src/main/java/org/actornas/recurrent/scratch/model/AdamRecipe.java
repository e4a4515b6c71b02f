package org.actornas.recurrent.scratch.model;

import org.actornas.protocol.random.CounterRandom;
import org.actornas.recurrent.cell.Copying;
import org.actornas.recurrent.cell.InputGate;

/**
 * How AdamW trains a model. Adam takes steps of the same length in all weights, so each matrix gets
 * initial values and steps that suit its role and size. One learning rate then serves all sizes.
 *
 * @param weightDecay the decay of the matrices, per unit of the learning rate
 * @param warmUp the number of steps in which the learning rate rises from 0
 * @param teamMomentum the momentum on the mean changes of workers that train together
 */
public record AdamRecipe(float weightDecay, int warmUp, float teamMomentum) {
  /** The width at which the learning rate applies as it is. */
  private static final float USUAL_WIDTH = 160;

  private static final float EMBEDDING_RANGE = 0.1f;

  /** The factor on the learning rate at a step, which counts from 0. */
  public double warming(long step) {
    return Math.min(1, (step + 1.0) / (warmUp + 1));
  }

  /**
   * Draws the initial weights. The untrained model predicts the frequencies of the words, and
   * copies by its prior alone.
   *
   * @param logFrequencies [V]
   */
  public static WeightSet initialWeights(
      CellShape shape, CounterRandom random, float[] logFrequencies) {
    WeightSet weights =
        shape.initialWeights(
            random,
            name ->
                isOfWords(name)
                    ? EMBEDDING_RANGE
                    : name.equals(Copying.WEIGHTS)
                        ? 0
                        : gain(name) / (float) Math.sqrt(inputs(shape, name)));
    System.arraycopy(
        logFrequencies, 0, weights.get(CellShape.SOFTMAX_BIAS).values(), 0, logFrequencies.length);
    return weights;
  }

  /** The factor on the learning rate of some weights. */
  static float scale(CellShape shape, String name) {
    return isBias(name) || isOfWords(name)
        ? gain(name)
        : gain(name) * Math.min(1, USUAL_WIDTH / inputs(shape, name));
  }

  /** Rare words get few gradients, so a strong decay would erase them. */
  float decay(String name) {
    return isBias(name) ? 0 : isOfWords(name) ? weightDecay / 2 : weightDecay;
  }

  /** The matrices outside the recurrence need large values, and large steps do them no harm. */
  private static float gain(String name) {
    return isOfWords(name) || name.equals(CellShape.PROJECTION)
        ? 3
        : name.equals(CellShape.INPUT) || name.equals(Copying.WEIGHTS) ? 2 : 1;
  }

  private static int inputs(CellShape shape, String matrix) {
    return matrix.equals(CellShape.INPUT) || matrix.equals(InputGate.WEIGHTS)
        ? shape.sizes().embedding()
        : shape.sizes().hidden();
  }

  private static boolean isOfWords(String name) {
    return name.equals(CellShape.EMBEDDING) || name.equals(CellShape.DECODER);
  }

  private static boolean isBias(String name) {
    return name.equals(CellShape.SOFTMAX_BIAS)
        || name.equals(CellShape.INPUT_BIAS)
        || name.equals(Copying.BIAS);
  }
}
