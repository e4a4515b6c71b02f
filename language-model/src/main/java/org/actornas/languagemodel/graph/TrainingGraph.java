package org.actornas.languagemodel.graph;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.actornas.languagemodel.cell.GraphScope;
import org.actornas.languagemodel.cell.TextInput;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.cell.Wiring;
import org.actornas.languagemodel.dropout.DropoutInput;
import org.actornas.languagemodel.dropout.DropoutMasks;
import org.actornas.languagemodel.dropout.GraphMasks;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.dropout.WeightDropout;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.ops.Shard;
import org.actornas.languagemodel.optimizer.Optimizer;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.tensorflow.Feeds;
import org.actornas.text.corpus.Minibatch;
import org.jspecify.annotations.Nullable;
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
  private final int batch;
  private final List<Replica> replicas = new ArrayList<>();
  private final @Nullable GraphMasks graphMasks; // null on a CPU, where Java draws the masks
  private final WeightDropout weightDropout;
  private final Operand<TFloat32> learningRate;
  private final Operand<TFloat32> loss;
  private final Operand<TFloat32> carry;
  private final Optimizer.Step descent;
  private final Prefetch<Consumer<Feeds>> texts = new Prefetch<>(this::prepare);

  /** The part of the graph that computes the gradients of one shard. */
  private record Replica(
      Shard shard,
      TextInput text,
      DropoutInput dropout,
      Operand<TFloat32> carry,
      ShardGradients gradients) {}

  /**
   * @param batch the number of streams in each minibatch, B
   * @param random the run's seeded generator, used for dropout masks
   */
  public TrainingGraph(
      GraphScope scope,
      WeightsShape shape,
      int batch,
      Regularization regularization,
      CellVariables variables,
      Wiring wiring,
      CounterRandom random) {
    this(
        scope,
        shape,
        batch,
        regularization,
        variables,
        weights -> new LanguageModel(scope, shape, regularization.maxHiddenNorm(), weights, wiring),
        random);
  }

  /**
   * @param modelOf builds the model from the weights that dropout has left
   */
  public TrainingGraph(
      GraphScope scope,
      WeightsShape shape,
      int batch,
      Regularization regularization,
      CellVariables variables,
      Function<CellWeights, LanguageModel> modelOf,
      CounterRandom random) {
    this.shape = shape;
    this.regularization = regularization;
    this.random = random;
    Ops tf = scope.tf();
    this.batch = batch;
    this.learningRate = tf.placeholder(TFloat32.class, Placeholder.shape(Shape.scalar()));
    this.graphMasks = scope.isCpu() ? null : new GraphMasks(tf, regularization.dropouts(), shape);
    this.weightDropout =
        graphMasks == null
            ? WeightDropout.create(tf, regularization.dropouts(), shape)
            : graphMasks.ofWeights();
    CellWeights weights = weightDropout.apply(tf, variables.weights());
    LanguageModel model = modelOf.apply(weights);
    for (Shard shard : Shard.divide(batch, scope.shardsFor(shape))) {
      replicas.add(replica(tf, model, scope.isCpu() ? shard : shard.onAllCores()));
    }
    this.carry =
        replicas.stream()
            .map(Replica::carry)
            .reduce((above, below) -> tf.concat(List.of(above, below), tf.constant(0)))
            .orElseThrow();
    ShardGradients gradients =
        replicas.stream().map(Replica::gradients).reduce((a, b) -> a.plus(tf, b)).orElseThrow();
    this.loss = gradients.loss();
    Optimizer optimizer = new Optimizer(tf, regularization.penalties().l2());
    CellWeights dWeights = gradients.weights(tf, weights.embedding(), shape.tied());
    variables.addTo(optimizer, weightDropout.apply(tf, dWeights));
    this.descent = optimizer.step(regularization.maxGradientNorm(), loss, learningRate);
  }

  private Replica replica(Ops tf, LanguageModel model, Shard shard) {
    TextInput text = TextInput.create(tf, shape);
    DropoutInput dropout =
        graphMasks == null
            ? DropoutInput.create(tf, regularization.dropouts(), shape)
            : graphMasks.ofText(text.tokens(), batch);
    Prediction prediction = model.predict(text, dropout);
    return new Replica(
        shard,
        text,
        dropout,
        prediction.carry(),
        prediction.gradients(regularization.penalties(), shard.fraction()));
  }

  /**
   * Trains on a minibatch.
   *
   * @param run the session run to use. If the graph has an {@code ArchitectureInput}, the caller
   *     must already have fed the cell
   * @param state the hidden state before the minibatch, [B, H] row-major
   * @param used the parts of the graph that are turned on
   * @param counter a number that seeds the dropout masks. It must be different for each step of a
   *     run
   */
  public TrainingStep train(
      Feeds run, Minibatch minibatch, float[] state, Parts used, float rate, long counter) {
    feed(run, minibatch, state, used, counter);
    run.fetch(loss).fetch(descent.norm()).fetch(descent.applied()).fetch(carry);
    try (Result result = descend(run, rate)) {
      boolean applied = ((TBool) result.get(2)).getBoolean();
      return new TrainingStep(
          Feeds.scalar(result, 0),
          Feeds.scalar(result, 1),
          applied,
          applied ? Feeds.array(result, 3) : new float[state.length]);
    }
  }

  /** The gradient of a minibatch, which has not changed the weights yet. */
  public final class Gradient {
    private final List<Shape> shapes = new ArrayList<>();
    private final List<float[]> values = new ArrayList<>();
    private final float ownLoss;
    private final float[] state;

    private Gradient(Result result) {
      this.ownLoss = Feeds.scalar(result, 0);
      this.state = Feeds.array(result, 1);
      for (int i = 2; i < result.size(); i++) {
        shapes.add(result.get(i).shape());
        values.add(Feeds.array(result, i));
      }
    }

    /** An array for each variable. The caller may overwrite them before the {@link #step}. */
    public List<float[]> values() {
      return values;
    }

    /**
     * Changes the weights. The loss has no say, so that all workers with this gradient do the same.
     */
    public TrainingStep step(Feeds run, float rate) {
      for (int i = 0; i < values.size(); i++) {
        run.array(descent.gradients().get(i), shapes.get(i), values.get(i));
      }
      try (Result result =
          descend(run.scalar(loss, 0f).fetch(descent.norm()).fetch(descent.applied()), rate)) {
        boolean applied = ((TBool) result.get(1)).getBoolean();
        return new TrainingStep(
            ownLoss, Feeds.scalar(result, 0), applied, applied ? state : new float[state.length]);
      }
    }
  }

  /** Does the first half of {@link #train}. */
  public Gradient gradient(
      Feeds run, Minibatch minibatch, float[] state, Parts used, long counter) {
    feed(run, minibatch, state, used, counter);
    run.fetch(loss).fetch(carry);
    descent.gradients().forEach(run::fetch);
    try (Result result = run.run()) {
      return new Gradient(result);
    }
  }

  private Result descend(Feeds run, float rate) {
    descent.updates().forEach(run::target);
    return run.scalar(learningRate, rate).run();
  }

  private void feed(Feeds run, Minibatch minibatch, float[] state, Parts used, long counter) {
    TextInput.check(minibatch, state, shape.state());
    if (minibatch.batch() != batch) {
      throw new IllegalArgumentException(
          "the minibatch has %d streams. Training takes %d.".formatted(minibatch.batch(), batch));
    }
    texts.take(minibatch, used).accept(run);
    replicas.forEach(replica -> replica.text().feedState(run, replica.shard(), state));
    feedMasks(run, minibatch, counter);
  }

  /**
   * Names the minibatch of the step after the next. On a GPU, the host then finds its matches while
   * the device computes. On a CPU, the workers have all cores already.
   */
  public void announce(Supplier<Minibatch> minibatch, Parts used) {
    if (graphMasks != null) {
      texts.announce(minibatch.get(), used);
    }
  }

  private Consumer<Feeds> prepare(Minibatch minibatch, Parts used) {
    return replicas.stream()
        .map(replica -> replica.text().prepare(replica.shard(), minibatch, used))
        .reduce(feeds -> {}, Consumer::andThen);
  }

  private void feedMasks(Feeds run, Minibatch minibatch, long counter) {
    if (graphMasks != null) {
      graphMasks.feed(run, random, counter);
      return;
    }
    DropoutMasks masks =
        DropoutMasks.draw(random, counter, regularization.dropouts(), shape, batch);
    weightDropout.feed(run, masks);
    replicas.forEach(replica -> replica.dropout().feed(run, replica.shard(), minibatch, masks));
  }
}
