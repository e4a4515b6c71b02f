package org.actornas.languagemodel.training.model;

import java.util.List;
import java.util.function.LongToDoubleFunction;
import java.util.function.Supplier;
import org.actornas.languagemodel.ops.WeightSpec;
import org.actornas.languagemodel.optimizer.AdamW;
import org.actornas.languagemodel.optimizer.Optimizer;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;

/**
 * How AdamW trains a model. Adam takes steps of the same length in all weights, so each matrix gets
 * initial values and steps that suit its role and size. One learning rate then serves all sizes.
 *
 * @param weightDecay the decay of the matrices, per unit of the learning rate
 * @param warmUp the number of steps in which the learning rate rises from 0
 */
public record AdamWMethod(float weightDecay, int warmUp, float teamMomentum)
    implements TrainingMethod {
  /** The width at which the learning rate applies as it is. */
  private static final float USUAL_WIDTH = 160;

  private static final float EMBEDDING_RANGE = 0.1f;

  @Override
  public String title() {
    return "AdamW";
  }

  /** The untrained model predicts the frequencies of the tokens. */
  @Override
  public WeightSet initialWeights(
      CellShape shape, CounterRandom random, Supplier<float[]> logFrequencies) {
    WeightSet weights = shape.initialWeights(random, AdamWMethod::range);
    float[] bias = logFrequencies.get();
    System.arraycopy(bias, 0, weights.get(CellShape.SOFTMAX_BIAS).values(), 0, bias.length);
    return weights;
  }

  private static float range(WeightSpec spec) {
    if (spec.beginsAtZero()) {
      return 0;
    }
    return spec.role() == WeightSpec.Role.WORDS
        ? EMBEDDING_RANGE
        : spec.gain() / (float) Math.sqrt(spec.rows());
  }

  @Override
  public List<String> moments() {
    return List.of("first-moments", "second-moments");
  }

  @Override
  public void add(
      Optimizer optimizer,
      WeightSpec spec,
      Variable variable,
      Operand<TFloat32> gradient,
      List<Variable> moments,
      Operand<TFloat32> step) {
    optimizer.add(
        variable,
        gradient,
        new AdamW(moments.get(0), moments.get(1), step, scale(spec), decay(spec)));
  }

  /** The factor on the learning rate of some weights. */
  static float scale(WeightSpec spec) {
    return spec.role() == WeightSpec.Role.MATRIX
        ? spec.gain() * Math.min(1, USUAL_WIDTH / spec.rows())
        : spec.gain();
  }

  /** Rare words get few gradients, so a strong decay would erase them. */
  float decay(WeightSpec spec) {
    return switch (spec.role()) {
      case MATRIX -> weightDecay;
      case WORDS -> weightDecay / 2;
      case BIAS -> 0;
    };
  }

  @Override
  public double warming(long step) {
    return Math.min(1, (step + 1.0) / (warmUp + 1));
  }

  @Override
  public LongToDoubleFunction cooling(LongToDoubleFunction falling) {
    return falling;
  }
}
