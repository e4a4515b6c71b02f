package org.actornas.recurrent.scratch.model;

import java.util.List;
import org.actornas.recurrent.cell.AdamW;
import org.actornas.recurrent.cell.CellVariables;
import org.actornas.recurrent.cell.CellWeights;
import org.actornas.recurrent.cell.Optimizer;
import org.actornas.recurrent.cell.Wiring;
import org.actornas.tensorflow.Feeds;
import org.tensorflow.Operand;
import org.tensorflow.Session;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.types.TFloat32;

/** The weights of a model together with the moments of AdamW. */
final class AdamVariables implements CellVariables {
  private final CellShape shape;
  private final AdamRecipe recipe;
  private final NamedVariables weights;
  private final NamedVariables first;
  private final NamedVariables second;
  private final Operand<TFloat32> step;

  AdamVariables(Ops tf, CellShape shape, Wiring wiring, NamedVariables weights, AdamRecipe recipe) {
    this.shape = shape;
    this.recipe = recipe;
    this.weights = weights;
    this.first = new NamedVariables(tf, shape, wiring, "first-moments");
    this.second = new NamedVariables(tf, shape, wiring, "second-moments");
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
                optimizer.add(
                    weights.get(name),
                    gradient,
                    new AdamW(
                        first.get(name),
                        second.get(name),
                        step,
                        AdamRecipe.scale(shape, name),
                        recipe.decay(name))));
  }

  void feed(Feeds run, long stepsBefore) {
    run.scalar(step, stepsBefore + 1f);
  }

  List<WeightSet> read(Session session) {
    return List.of(first.read(session), second.read(session));
  }

  void write(Session session, List<WeightSet> moments) {
    first.write(session, moments.get(0));
    second.write(session, moments.get(1));
  }
}
