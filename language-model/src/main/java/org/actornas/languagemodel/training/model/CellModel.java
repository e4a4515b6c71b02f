package org.actornas.languagemodel.training.model;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.actornas.languagemodel.cell.FixedArchitecture;
import org.actornas.languagemodel.cell.GraphScope;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.graph.EvaluationGraph;
import org.actornas.languagemodel.graph.MinibatchScore;
import org.actornas.languagemodel.graph.TrainingGraph;
import org.actornas.languagemodel.graph.TrainingStep;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.tensorflow.Variable;
import org.actornas.text.corpus.Minibatch;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Session;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.types.TFloat32;

/**
 * The language model of one fixed cell: its weights, their running average, and a graph that trains
 * and scores them.
 *
 * <p>Close the model to free its native memory. Call {@link #initialize} or {@link #write} before
 * use. Only one thread may use the model at a time. Results are bit-for-bit reproducible, given the
 * same weights, calls and thread count.
 */
public final class CellModel implements AutoCloseable {
  private final CellShape shape;
  private final Graph graph = new Graph();
  private final Session session;
  private final NamedVariables weights;
  private final NamedVariables averages;
  private final TrainingMethod method;
  private final TrainedVariables trained;
  private final TrainingGraph training;
  private final EvaluationGraph scoring;
  private final EvaluationGraph scoringOfAverages;
  private final Operand<TFloat32> averageShare; // 1 / k when averaging over k steps
  private final List<Op> averaging = new ArrayList<>();

  public enum Weights {
    /** The weights that training changes. */
    CURRENT,
    /** The running average of the current weights. */
    AVERAGED
  }

  /**
   * Builds the graph for SGD, and opens a session on it. The caller writes the weights.
   *
   * @param batch the number of streams in each minibatch of training
   * @param random the run's seeded generator, used for dropout masks
   */
  public CellModel(
      CellShape shape,
      int batch,
      Regularization regularization,
      SessionSettings sessionSettings,
      CounterRandom random) {
    this(shape, batch, regularization, new SgdMethod(0), sessionSettings, random);
  }

  /** Builds a model that any method trains. */
  public CellModel(
      CellShape shape,
      int batch,
      Regularization regularization,
      TrainingMethod method,
      SessionSettings sessionSettings,
      CounterRandom random) {
    this.shape = shape;
    this.method = method;
    try {
      GraphScope scope = GraphScope.of(graph, sessionSettings);
      FixedArchitecture wiring = new FixedArchitecture(shape.cell());
      weights = new NamedVariables(scope.named("weights").tf(), shape, wiring, "weights");
      averages = new NamedVariables(scope.named("averages").tf(), shape, wiring, "averages");
      trained = new TrainedVariables(scope.named("method").tf(), shape, wiring, weights, method);
      training =
          new TrainingGraph(
              scope.named("training"),
              shape.sizes(),
              batch,
              regularization,
              trained,
              wiring,
              random);
      float maxHiddenNorm = regularization.maxHiddenNorm();
      scoring =
          new EvaluationGraph(
              scope.named("scoring"), shape.sizes(), maxHiddenNorm, weights.weights(), wiring);
      scoringOfAverages =
          new EvaluationGraph(
              scope.named("averages-scoring"),
              shape.sizes(),
              maxHiddenNorm,
              averages.weights(),
              wiring);
      Ops tf = scope.named("averaging").tf();
      averageShare = tf.placeholder(TFloat32.class, Placeholder.shape(Shape.scalar()));
      for (String name : shape.weights().keySet()) {
        averaging.add(average(tf, weights.get(name), averages.get(name)));
      }
      session = sessionSettings.open(graph);
    } catch (RuntimeException | Error e) {
      graph.close();
      throw e;
    }
  }

  /** Updates a running average over k steps: {@code average += (weight - average) / k}. */
  private Op average(Ops tf, Variable weight, Variable average) {
    Operand<TFloat32> distance = tf.math.sub(weight.value(), average.value());
    return tf.assignAddVariableOp(average.handle(), tf.math.mul(distance, averageShare));
  }

  public CellShape shape() {
    return shape;
  }

  /**
   * Trains the current weights on a minibatch.
   *
   * @param carry the hidden state before the minibatch, as a row-major matrix with one row per
   *     stream
   * @param counter the number of earlier steps, which also seeds the dropout masks
   */
  public TrainingStep train(Minibatch minibatch, float[] carry, float learningRate, long counter) {
    try (Feeds run = new Feeds(session)) {
      trained.feed(run, counter);
      return training.train(run, minibatch, carry, shape.sizes().parts(), learningRate, counter);
    }
  }

  /** Names the minibatch that will follow the next one, so that a GPU need not wait for it. */
  public void announce(Supplier<Minibatch> minibatch) {
    training.announce(minibatch, shape.sizes().parts());
  }

  /**
   * Trains as a member of a team.
   *
   * @param averaging overwrites this worker's gradients with the team's
   */
  public TrainingStep train(
      Minibatch minibatch,
      float[] carry,
      float learningRate,
      long counter,
      Consumer<List<float[]>> averaging) {
    try (Feeds first = new Feeds(session);
        Feeds second = new Feeds(session)) {
      TrainingGraph.Gradient gradient =
          training.gradient(first, minibatch, carry, shape.sizes().parts(), counter);
      averaging.accept(gradient.values());
      trained.feed(second, counter);
      return gradient.step(second, learningRate);
    }
  }

  /**
   * Adds the current weights to their running average.
   *
   * @param count the number of steps averaged, including this one; pass 1 to restart the average
   */
  public void average(long count) {
    try (Feeds run = new Feeds(session).scalar(averageShare, 1f / count)) {
      averaging.forEach(run::target);
      run.run().close();
    }
  }

  /**
   * Scores a minibatch of any size, without dropout.
   *
   * @param carry the hidden state before the minibatch, as a row-major matrix with one row per
   *     stream
   */
  public MinibatchScore evaluate(Weights which, Minibatch minibatch, float[] carry) {
    try (Feeds run = new Feeds(session)) {
      return (which == Weights.CURRENT ? scoring : scoringOfAverages)
          .evaluate(run, minibatch, carry, shape.sizes().parts());
    }
  }

  /** Returns the exact values of the weights. */
  public WeightSet read(Weights which) {
    return variables(which).read(session);
  }

  /**
   * Replaces the values of the weights.
   *
   * @throws IllegalArgumentException if the names or shapes of the values do not match this cell's
   *     weights
   */
  public void write(Weights which, WeightSet values) {
    variables(which).write(session, values);
  }

  /** Returns the {@linkplain TrainingMethod#moments moments} of the method. */
  public List<WeightSet> moments() {
    return trained.read(session);
  }

  public void writeMoments(List<WeightSet> values) {
    trained.write(session, values);
  }

  /**
   * Gives all weights and moments the values with which a training begins.
   *
   * @param logFrequencies gives those of the tokens in the training split, [V]
   */
  public void initialize(CounterRandom random, Supplier<float[]> logFrequencies) {
    WeightSet initial = method.initialWeights(shape, random, logFrequencies);
    write(Weights.CURRENT, initial);
    write(Weights.AVERAGED, initial);
    writeMoments(method.moments().stream().map(name -> shape.zeros()).toList());
  }

  private NamedVariables variables(Weights which) {
    return which == Weights.CURRENT ? weights : averages;
  }

  @Override
  public void close() {
    session.close();
    graph.close();
  }
}
