package org.actornas.worker.cell;

import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.weights.WeightsShape;
import org.actornas.worker.corpus.Minibatch;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.types.TBool;
import org.tensorflow.types.TFloat32;

/** One step of training: truncated backpropagation through time, then gradient descent. */
public final class TrainingGraph {
  private final WeightsShape shape;
  private final Regularization regularization;
  private final CounterRandom random;
  private final TextInput text;
  private final DropoutInput dropout;
  private final Operand<TFloat32> learningRate;
  private final Operand<TFloat32> loss;
  private final Operand<TFloat32> carry;
  private final Sgd.Step descent;

  /**
   * @param random the run's seeded generator, used for dropout masks
   */
  public TrainingGraph(
      GraphScope scope,
      WeightsShape shape,
      Regularization regularization,
      CellVariables variables,
      Wiring wiring,
      CounterRandom random) {
    this.shape = shape;
    this.regularization = regularization;
    this.random = random;
    Ops tf = scope.tf();
    this.text = TextInput.create(tf, shape.hidden());
    this.dropout = DropoutInput.create(tf, regularization.dropouts(), shape);
    this.learningRate = tf.placeholder(TFloat32.class, Placeholder.shape(Shape.scalar()));
    LanguageModel model =
        new LanguageModel(
            scope,
            shape,
            regularization.maxHiddenNorm(),
            variables.weights(),
            wiring,
            text,
            dropout,
            true);
    this.carry = model.carry();
    LanguageModel.Gradients gradients = model.gradients(regularization.penalties());
    this.loss = gradients.loss();
    Sgd sgd = new Sgd(tf, regularization.penalties().l2());
    variables.addTo(sgd, gradients.weights());
    this.descent = sgd.step(regularization.maxGradientNorm(), loss, learningRate);
  }

  /**
   * Trains on a minibatch.
   *
   * @param run the session run to use. If the graph has an {@link ArchitectureInput}, the caller
   *     must already have fed the cell
   * @param state the hidden state before the minibatch, [B, H] row-major
   * @param counter a number that seeds the dropout masks. It must be different for each step of a
   *     run
   */
  public TrainingStep train(
      Feeds run, Minibatch minibatch, float[] state, float rate, long counter) {
    text.feed(run, minibatch, state);
    dropout.feed(
        run,
        DropoutMasks.draw(random, counter, regularization.dropouts(), shape, minibatch.batch()),
        minibatch.inputs());
    run.scalar(learningRate, rate)
        .fetch(loss)
        .fetch(descent.norm())
        .fetch(descent.applied())
        .fetch(carry);
    descent.updates().forEach(run::target);
    try (Result result = run.run()) {
      boolean applied = ((TBool) result.get(2)).getBoolean();
      return new TrainingStep(
          Feeds.scalar(result, 0),
          Feeds.scalar(result, 1),
          applied,
          applied ? Feeds.array(result, 3) : new float[state.length]);
    }
  }
}
