package org.actornas.strategies.policy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.Gpus;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.op.core.ReduceSum;
import org.tensorflow.op.core.Squeeze;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * The encoder, predictor and decoder of neural architecture optimization (Luo et al., 2018, section
 * 3).
 *
 * <p>The {@linkplain org.actornas.strategies.policy package documentation} defines the symbols in
 * the tensor shapes.
 *
 * <p>Owns a graph and a session until it is closed.
 */
public final class EmbeddingNetwork implements AutoCloseable {
  private static final int HIDDEN = 32;
  private static final float INITIAL_RANGE = 0.2f;
  private static final int ASCENT_STEPS = 10;

  /** The layers of a network, and how it is trained. */
  public enum Kind {
    /** Fully connected layers, which suit a search with few results. */
    DENSE(30, 0.03f, 0.5f),
    /** LSTMs, as published. */
    LSTM(150, 0.02f, 2f),
    /** Fully connected layers whose decoder is not trained. */
    PREDICTOR(30, 0.03f, 0f);

    /** The number of Adam steps per call to {@link #train}. Each step uses all results. */
    private final int steps;

    private final float learningRate;

    /** The weight of the reconstruction loss, relative to the predictor's loss. */
    private final float reconstruction;

    Kind(int steps, float learningRate, float reconstruction) {
      this.steps = steps;
      this.learningRate = learningRate;
      this.reconstruction = reconstruction;
    }
  }

  private final Kind kind;
  private final Graph graph;
  private final Session session;
  private final SearchSpace space;
  private final DecisionLayout layout;
  private final Variables variables;
  private final Map<String, float[]> initial;
  private final Placeholder<TFloat32> choices; // [R, D * C], one-hot
  private final Placeholder<TFloat32> scores; // [R]
  private final Adam adam;
  private final Operand<TFloat32> predicted; // [R]
  private final Operand<TInt32> decoded; // [ASCENT_STEPS, R, D]

  private EmbeddingNetwork(
      Graph graph, Kind kind, SearchSpace space, CounterRandom random, SessionSettings settings) {
    this.kind = kind;
    this.graph = graph;
    this.space = space;
    this.layout = new DecisionLayout(space);
    Ops tf = Ops.create(graph);
    this.variables = new Variables(tf);
    int inputs = layout.decisions() * layout.width();
    this.choices = tf.placeholder(TFloat32.class, Placeholder.shape(Shape.of(-1, inputs)));
    this.scores = tf.placeholder(TFloat32.class, Placeholder.shape(Shape.of(-1)));
    Autoencoder coder =
        kind == Kind.LSTM
            ? new LstmAutoencoder(tf, variables, layout)
            : new DenseAutoencoder(tf, variables, layout);
    Predictor predictor =
        new Predictor(
            tf,
            coder,
            variables.add("predictor-hidden", Shape.of(coder.width(), HIDDEN)),
            variables.add("predictor-output", Shape.of(HIDDEN, 1)));

    Operand<TFloat32> embedding = coder.encode(choices);
    this.predicted = predictor.predict(embedding);
    Operand<TFloat32> loss =
        tf.math.sub(
            tf.math.mean(tf.math.squaredDifference(predicted, scores), tf.constant(0)),
            tf.math.mul(tf.constant(kind.reconstruction), coder.logLikelihood(embedding, choices)));
    this.adam = new Adam(tf, false, variables, variables.gradients(loss), loss);

    List<Operand<TFloat32>> path = new ArrayList<>();
    Operand<TFloat32> point = embedding;
    for (int step = 0; step < ASCENT_STEPS; step++) {
      point = tf.math.add(point, predictor.ascent(point));
      path.add(point);
    }
    this.decoded = coder.decode(path);
    this.initial = variables.initial(random, INITIAL_RANGE);
    this.session = settings.sequential().open(graph);
  }

  /** A network with one hidden layer that predicts the scores of embeddings. */
  private record Predictor(Ops tf, Autoencoder coder, Variable hidden, Variable output) {

    /** Returns a score for each embedding, [R]. */
    Operand<TFloat32> predict(Operand<TFloat32> embeddings) {
      return tf.squeeze(
          tf.linalg.matMul(
              tf.math.tanh(tf.linalg.matMul(coder.summary(embeddings), hidden.value())),
              output.value()),
          Squeeze.axis(List.of(1L)));
    }

    /**
     * Returns a step of gradient ascent for each embedding, [R, n]. The step raises the predicted
     * score.
     */
    Operand<TFloat32> ascent(Operand<TFloat32> embeddings) {
      Operand<TFloat32> gradient =
          tf.gradients(predict(embeddings), List.of(embeddings)).<TFloat32>dy(0);
      Operand<TFloat32> square =
          tf.reduceSum(tf.math.square(gradient), tf.constant(1), ReduceSum.keepDims(true));
      return tf.math.mul(
          tf.constant(coder.stepLength()),
          tf.math.mul(gradient, tf.math.rsqrt(tf.math.add(square, tf.constant(1e-12f)))));
    }
  }

  /**
   * Opens an untrained network.
   *
   * @param random the generator for the initial weights
   */
  public static EmbeddingNetwork open(
      Kind kind, SearchSpace space, CounterRandom random, SessionSettings settings) {
    return Gpus.onNewGraph(graph -> new EmbeddingNetwork(graph, kind, space, random, settings));
  }

  /**
   * Resets the weights and trains the network. The trained network therefore depends only on the
   * seed and the arguments.
   *
   * @param scores the score of each architecture. The scores should be approximately standard
   *     normal
   */
  public void train(List<Architecture> architectures, double[] scores) {
    variables.write(session, initial);
    float[] targets = new float[scores.length];
    for (int i = 0; i < targets.length; i++) {
      targets[i] = (float) scores[i];
    }
    for (int step = 1; step <= kind.steps; step++) {
      try (Feeds run = runOn(architectures, space.size())) {
        adam.updates().forEach(adam.feed(run, step, kind.learningRate)::target);
        run.array(this.scores, Shape.of(targets.length), targets).run().close();
      }
    }
  }

  /**
   * Runs gradient ascent on the predicted score from each architecture's embedding, and decodes the
   * embedding after each step.
   *
   * @return all decoded architectures. If one ascent reaches the same architecture several times,
   *     that architecture is returned once
   */
  public List<Architecture> improve(List<Architecture> architectures) {
    try (Feeds run = runOn(architectures, space.size());
        Result result = run.fetch(decoded).run()) {
      int[] values = Feeds.ints(result, 0);
      List<Architecture> found = new ArrayList<>();
      for (int row = 0; row < architectures.size(); row++) {
        Set<Architecture> way = new LinkedHashSet<>();
        for (int step = 0; step < ASCENT_STEPS; step++) {
          int first = (step * architectures.size() + row) * space.size();
          way.add(space.architecture(Arrays.copyOfRange(values, first, first + space.size())));
        }
        found.addAll(way);
      }
      return found;
    }
  }

  /**
   * Predicts the scores of architectures of which only the first decisions are made. For a later
   * decision, the network reads the mean of all choices.
   */
  public float[] predict(List<Architecture> architectures, int made) {
    try (Feeds run = runOn(architectures, made);
        Result result = run.fetch(predicted).run()) {
      return Feeds.array(result, 0);
    }
  }

  /**
   * Begins a run on the first decisions of architectures, as one-hot rows, [R, D * C]. An inactive
   * decision is encoded as all zeros.
   */
  private Feeds runOn(List<Architecture> architectures, int made) {
    int width = layout.width();
    int row = layout.decisions() * width;
    float[] values = new float[architectures.size() * row];
    for (int i = 0; i < architectures.size(); i++) {
      int[] decisions = architectures.get(i).decisions();
      boolean[] active = space.active(decisions);
      for (int step = 0; step < decisions.length; step++) {
        int first = i * row + step * width;
        if (step < made) {
          values[first + decisions[step]] = active[step] ? 1 : 0;
        } else {
          Arrays.fill(values, first, first + space.choices(step), 1f / space.choices(step));
        }
      }
    }
    return new Feeds(session).array(choices, Shape.of(architectures.size(), row), values);
  }

  @Override
  public void close() {
    session.close();
    graph.close();
  }
}
