package org.actornas.languagemodel.training.model;

import java.util.List;
import org.actornas.languagemodel.graph.CellVariables;
import org.actornas.languagemodel.graph.DeviceModel;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.optimizer.Optimizer;
import org.actornas.tensorflow.Feeds;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.types.TFloat32;

/** The weights of a model together with the moments of its {@link TrainingMethod}. */
public final class TrainedVariables implements CellVariables {
  private final CellShape shape;
  private final TrainingMethod method;
  private final NamedVariables weights;
  private final List<NamedVariables> moments;
  private final Operand<TFloat32> step;

  public TrainedVariables(
      DeviceModel model, CellShape shape, NamedVariables weights, TrainingMethod method) {
    this.shape = shape;
    this.method = method;
    this.weights = weights;
    this.moments =
        method.moments().stream().map(name -> new NamedVariables(model, shape, name)).toList();
    this.step =
        model
            .scope()
            .named("method")
            .tf()
            .placeholder(TFloat32.class, Placeholder.shape(Shape.scalar()));
  }

  @Override
  public CellWeights weights() {
    return weights.weights();
  }

  @Override
  public void addTo(Optimizer optimizer, CellWeights gradients) {
    weights
        .byName(gradients)
        .forEach(
            (name, gradient) ->
                method.add(
                    optimizer,
                    shape.spec(name),
                    weights.get(name),
                    gradient,
                    moments.stream().map(set -> set.get(name)).toList(),
                    step));
  }

  public void feed(Feeds run, long stepsBefore) {
    run.scalar(step, stepsBefore + 1f);
  }

  /** Returns a set of variables for each of the {@linkplain TrainingMethod#moments moments}. */
  public List<NamedVariables> moments() {
    return moments;
  }
}
