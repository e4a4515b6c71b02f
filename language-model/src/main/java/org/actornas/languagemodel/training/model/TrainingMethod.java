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

/** How a model's weights begin and change in its training. */
public sealed interface TrainingMethod permits SgdMethod, AdamWMethod {
  /** The name for people. */
  String title();

  /**
   * Draws the initial weights.
   *
   * @param logFrequencies gives those of the tokens in the training split, [V]
   */
  WeightSet initialWeights(CellShape shape, CounterRandom random, Supplier<float[]> logFrequencies);

  /**
   * The names of the sets of moments, of which each has the shape of the weights and begins at 0.
   */
  List<String> moments();

  /**
   * Registers a variable for updates.
   *
   * @param moments a variable for each of the {@link #moments}
   * @param step the number of the step, from 1; a scalar
   */
  void add(
      Optimizer optimizer,
      WeightSpec spec,
      Variable variable,
      Operand<TFloat32> gradient,
      List<Variable> moments,
      Operand<TFloat32> step);

  /** The factor on the learning rate at a step, which counts from 0. */
  double warming(long step);

  /**
   * Returns the factor on the learning rate at each step of a training that is no part of the
   * finals.
   *
   * @param falling falls to 0 at the end of the training
   */
  LongToDoubleFunction cooling(LongToDoubleFunction falling);

  /** The momentum on the mean changes of workers that train together. */
  float teamMomentum();
}
