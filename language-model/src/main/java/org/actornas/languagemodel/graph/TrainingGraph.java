package org.actornas.languagemodel.graph;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.actornas.languagemodel.cell.TextInput;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.dropout.DropoutInput;
import org.actornas.languagemodel.dropout.DropoutMasks;
import org.actornas.languagemodel.dropout.GraphMasks;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.dropout.WeightDropout;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.languagemodel.ops.MatrixAxis;
import org.actornas.languagemodel.ops.Shard;
import org.actornas.languagemodel.optimizer.Optimizer;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.tensorflow.Computation;
import org.actornas.tensorflow.Feeds;
import org.actornas.text.corpus.Minibatch;
import org.jspecify.annotations.Nullable;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.types.TBool;
import org.tensorflow.types.TFloat32;

/**
 * One step of training: truncated backpropagation through time, then gradient descent. The hidden
 * state comes from the {@link LeaseState}, and goes back to it.
 */
final class TrainingGraph {
  private final GraphScope scope;
  private final WeightsShape shape;
  private final Regularization regularization;
  private final CounterRandom random;
  private final LeaseState state;
  private final int batch;
  private final List<Replica> replicas = new ArrayList<>();
  private final @Nullable GraphMasks graphMasks; // null on a CPU, where Java draws the masks
  private final WeightDropout weightDropout;
  private final Operand<TFloat32> learningRate;
  private final Operand<TFloat32> loss;
  private final Operand<TFloat32> carry;
  private final Optimizer optimizer;
  private final Computation step;
  private final Prefetch<Consumer<Feeds>> texts = new Prefetch<>(this::prepare);

  /** Built for the first step in a team. */
  private @Nullable Halves halves;

  /** The part of the graph that computes the gradients of one shard. */
  private record Replica(
      Shard shard,
      TextInput text,
      DropoutInput dropout,
      Operand<TFloat32> carry,
      ShardGradients gradients) {}

  /**
   * A step that stops at the gradient.
   *
   * @param gradient gives the loss and the gradient of each variable
   * @param given the placeholders for the gradients that the descent follows
   */
  private record Halves(Computation gradient, List<Operand<TFloat32>> given, Computation descent) {}

  /**
   * @param batch the number of streams in each minibatch, B
   * @param random the run's seeded generator, used for dropout masks
   * @param modelOf builds the model from the weights that dropout has left
   */
  TrainingGraph(
      GraphScope scope,
      WeightsShape shape,
      int batch,
      Regularization regularization,
      CellVariables variables,
      Function<CellWeights, LanguageModel> modelOf,
      CounterRandom random,
      LeaseState state) {
    this.scope = scope;
    this.shape = shape;
    this.regularization = regularization;
    this.random = random;
    this.state = state;
    this.batch = batch;
    Ops tf = scope.tf();
    this.learningRate = tf.placeholder(TFloat32.class, Placeholder.shape(Shape.scalar()));
    this.graphMasks = scope.isCpu() ? null : new GraphMasks(tf, regularization.dropouts(), shape);
    this.weightDropout =
        graphMasks == null
            ? WeightDropout.create(tf, regularization.dropouts(), shape)
            : graphMasks.ofWeights();
    CellWeights weights = weightDropout.apply(tf, variables.weights());
    LanguageModel model = modelOf.apply(weights);
    for (Shard shard : Shard.divide(batch, scope.shardsFor(shape.normalization()))) {
      replicas.add(replica(model, scope.isCpu() ? shard : shard.onAllCores()));
    }
    this.carry = MatrixAxis.rows(tf).join(replicas.stream().map(Replica::carry).toList());
    ShardGradients gradients =
        replicas.stream().map(Replica::gradients).reduce((a, b) -> a.plus(tf, b)).orElseThrow();
    this.loss = gradients.loss();
    this.optimizer = new Optimizer(scope, regularization.penalties().l2());
    CellWeights dWeights = gradients.weights(tf, weights.embedding(), shape.tied());
    variables.addTo(optimizer, weightDropout.apply(tf, dWeights));
    this.step = descent(optimizer.gradients(), loss, carry);
  }

  private Replica replica(LanguageModel model, Shard shard) {
    TextInput text = TextInput.create(scope, shape, state.of(scope.tf(), shard, shape.state()));
    DropoutInput dropout =
        graphMasks == null
            ? DropoutInput.create(scope.tf(), regularization.dropouts(), shape)
            : graphMasks.ofText(text.tokens(), batch);
    Prediction prediction = model.predict(text, dropout);
    return new Replica(
        shard,
        text,
        dropout,
        prediction.carry(),
        prediction.gradients(regularization.penalties(), shard.fraction()));
  }

  /** Builds the update. Its results are the components of a {@link TrainingStep}. */
  private Computation descent(
      List<Operand<TFloat32>> gradients, Operand<TFloat32> itsLoss, Operand<TFloat32> next) {
    Ops tf = scope.tf();
    Optimizer.Step descent =
        optimizer.step(gradients, regularization.maxGradientNorm(), itsLoss, learningRate);
    List<Op> updates = new ArrayList<>(descent.updates());
    updates.add(state.keep(tf, tf.select(descent.applied(), next, tf.constant(0f)), shape.state()));
    updates.add(state.count(tf, itsLoss, descent.applied()));
    return scope.computation(List.of(itsLoss, descent.norm(), descent.applied()), updates);
  }

  /** Takes a step, and fetches nothing. */
  void enqueue(Feeds run, StepInput input) {
    feed(run, input);
    step.run(run.scalar(learningRate, input.rate()), 0).close();
  }

  /** Takes a step, and returns its result. */
  TrainingStep train(Feeds run, StepInput input) {
    feed(run, input);
    try (Result result = step.run(run.scalar(learningRate, input.rate()))) {
      return read(result, Feeds.scalar(result, 0));
    }
  }

  /**
   * Takes a step as a member of a team. The loss has no say in whether it is dropped, so that all
   * workers with the same gradient do the same.
   *
   * @param first the run for the gradient
   * @param second the run for the update
   * @param averaging overwrites this worker's gradients with the team's
   */
  TrainingStep train(
      Feeds first, Feeds second, StepInput input, Consumer<List<float[]>> averaging) {
    if (halves == null) {
      halves = halves();
    }
    feed(first, input);
    float ownLoss;
    List<Shape> shapes = new ArrayList<>();
    List<float[]> gradients = new ArrayList<>();
    try (Result result = halves.gradient().run(first)) {
      ownLoss = Feeds.scalar(result, 0);
      for (int i = 1; i < result.size(); i++) {
        shapes.add(result.get(i).shape());
        gradients.add(Feeds.array(result, i));
      }
    }
    averaging.accept(gradients);
    for (int i = 0; i < gradients.size(); i++) {
      second.array(halves.given().get(i), shapes.get(i), gradients.get(i));
    }
    try (Result result = halves.descent().run(second.scalar(learningRate, input.rate()))) {
      return read(result, ownLoss);
    }
  }

  private Halves halves() {
    Ops tf = scope.tf();
    List<Operand<TFloat32>> results = new ArrayList<>(optimizer.gradients());
    List<Operand<TFloat32>> given =
        results.stream().<Operand<TFloat32>>map(_ -> tf.placeholder(TFloat32.class)).toList();
    results.addFirst(loss);
    return new Halves(
        scope.computation(results, List.of(state.keep(tf, carry, shape.state()))),
        given,
        descent(given, tf.constant(0f), state.of(tf, new Shard(0, batch, batch), shape.state())));
  }

  private static TrainingStep read(Result descended, float loss) {
    return new TrainingStep(
        loss, Feeds.scalar(descended, 1), ((TBool) descended.get(2)).getBoolean());
  }

  private void feed(Feeds run, StepInput input) {
    Minibatch minibatch = input.minibatch();
    if (minibatch.batch() != batch || minibatch.steps() < 1) {
      throw new IllegalArgumentException(
          "the minibatch has %d streams of %d steps. Training takes %d streams, and at least one step."
              .formatted(minibatch.batch(), minibatch.steps(), batch));
    }
    texts.take(minibatch, input.used()).accept(run);
    if (graphMasks != null) {
      graphMasks.feed(run, random, input.counter());
      return;
    }
    DropoutMasks masks =
        DropoutMasks.draw(random, input.counter(), regularization.dropouts(), shape, batch);
    weightDropout.feed(run, masks);
    replicas.forEach(replica -> replica.dropout().feed(run, replica.shard(), minibatch, masks));
  }

  /** Begins to prepare a minibatch on other threads. */
  void announce(Minibatch minibatch, Parts used) {
    texts.announce(minibatch, used);
  }

  private Consumer<Feeds> prepare(Minibatch minibatch, Parts used) {
    return replicas.stream()
        .map(replica -> replica.text().prepare(replica.shard(), minibatch, used))
        .reduce(feeds -> {}, Consumer::andThen);
  }
}
