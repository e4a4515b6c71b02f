package org.actornas.languagemodel.training.model;

import java.util.List;
import java.util.function.LongToDoubleFunction;
import java.util.function.Supplier;
import org.actornas.languagemodel.ops.WeightSpec;
import org.actornas.languagemodel.optimizer.Optimizer;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;

/**
 * Stochastic gradient descent, as in the paper. Only the end of an epoch changes its rate.
 *
 * @param initialRange the bound r of the initial weights, which are uniform in [-r, r]
 */
public record SgdMethod(float initialRange) implements TrainingMethod {
  @Override
  public String title() {
    return "SGD";
  }

  @Override
  public WeightSet initialWeights(
      CellShape shape, CounterRandom random, Supplier<float[]> logFrequencies) {
    return shape.initialWeights(random, initialRange);
  }

  @Override
  public List<String> moments() {
    return List.of();
  }

  @Override
  public void add(
      Optimizer optimizer,
      WeightSpec spec,
      Variable variable,
      Operand<TFloat32> gradient,
      List<Variable> moments,
      Operand<TFloat32> step) {
    optimizer.add(variable, gradient);
  }

  @Override
  public double warming(long step) {
    return 1;
  }

  @Override
  public LongToDoubleFunction cooling(LongToDoubleFunction falling) {
    return step -> 1;
  }

  @Override
  public float teamMomentum() {
    return 0;
  }
}
