package org.actornas.languagemodel.training.model;

import java.util.List;
import org.actornas.languagemodel.cell.Wiring;
import org.actornas.languagemodel.graph.CellVariables;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.optimizer.Optimizer;
import org.actornas.tensorflow.Feeds;
import org.tensorflow.Operand;
import org.tensorflow.Session;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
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
      Ops tf, CellShape shape, Wiring wiring, NamedVariables weights, TrainingMethod method) {
    this.shape = shape;
    this.method = method;
    this.weights = weights;
    this.moments =
        method.moments().stream().map(name -> new NamedVariables(tf, shape, wiring, name)).toList();
    this.step = tf.placeholder(TFloat32.class, Placeholder.shape(Shape.scalar()));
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

  public List<WeightSet> read(Session session) {
    return moments.stream().map(set -> set.read(session)).toList();
  }

  public void write(Session session, List<WeightSet> values) {
    for (int i = 0; i < moments.size(); i++) {
      moments.get(i).write(session, values.get(i));
    }
  }
}
