package org.actornas.controller.policy;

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
 * 3). They have fully connected layers instead of LSTMs, because a search has few results to learn
 * from.
 *
 * <p>The {@linkplain org.actornas.controller.policy package documentation} defines the symbols in
 * the tensor shapes.
 *
 * <p>Owns a graph and a session until it is closed.
 */
public final class EmbeddingNetwork implements AutoCloseable {
  private static final int EMBEDDING = 32;
  private static final int HIDDEN = 32;
  private static final float INITIAL_RANGE = 0.2f;
  private static final float LEARNING_RATE = 0.03f;

  /** The number of Adam steps per call to {@link #train}. Each step uses all results. */
  private static final int TRAINING_STEPS = 30;

  /** The weight of the reconstruction loss, relative to the predictor's loss. */
  private static final float RECONSTRUCTION = 0.5f;

  private static final int ASCENT_STEPS = 10;

  /** The length of each step of gradient ascent. */
  private static final float STEP_LENGTH = 0.3f;

  private final Graph graph;
  private final Session session;
  private final SearchSpace space;
  private final DecisionLayout layout;
  private final Variables variables;
  private final Map<String, float[]> initial;
  private final Placeholder<TFloat32> choices; // [R, D * C], one-hot
  private final Placeholder<TFloat32> scores; // [R]
  private final Adam adam;
  private final Operand<TInt32> decoded; // [ASCENT_STEPS, R, D]

  private EmbeddingNetwork(
      Graph graph, SearchSpace space, CounterRandom random, SessionSettings settings) {
    this.graph = graph;
    this.space = space;
    this.layout = new DecisionLayout(space);
    Ops tf = Ops.create(graph);
    this.variables = new Variables(tf);
    int inputs = layout.decisions() * layout.width();
    this.choices = tf.placeholder(TFloat32.class, Placeholder.shape(Shape.of(-1, inputs)));
    this.scores = tf.placeholder(TFloat32.class, Placeholder.shape(Shape.of(-1)));
    Variable encoder = variables.add("encoder", Shape.of(inputs, EMBEDDING));
    Predictor predictor =
        new Predictor(
            tf,
            variables.add("predictor-hidden", Shape.of(EMBEDDING, HIDDEN)),
            variables.add("predictor-output", Shape.of(HIDDEN, 1)));
    Variable decoder = variables.add("decoder", Shape.of(EMBEDDING, inputs));

    Operand<TFloat32> embedding = tf.math.tanh(tf.linalg.matMul(choices, encoder.value()));
    Operand<TFloat32> errors = tf.math.squaredDifference(predictor.predict(embedding), scores);
    Operand<TFloat32> likelihoods =
        decode(tf, embedding, decoder)
            .logProbabilitiesOf(
                tf.reshape(
                    choices, tf.constant(new int[] {-1, layout.decisions(), layout.width()})));
    Operand<TFloat32> loss =
        tf.math.sub(
            tf.math.mean(errors, tf.constant(0)),
            tf.math.mul(
                tf.constant(RECONSTRUCTION),
                tf.math.mean(likelihoods, tf.constant(new int[] {0, 1}))));
    this.adam = new Adam(tf, variables, variables.gradients(loss), loss);

    List<Operand<TInt32>> path = new ArrayList<>();
    Operand<TFloat32> point = embedding;
    for (int step = 0; step < ASCENT_STEPS; step++) {
      point = tf.math.add(point, predictor.ascent(point));
      path.add(
          tf.math.argMax(
              decode(tf, point, decoder).logProbabilities(), tf.constant(2), TInt32.class));
    }
    this.decoded = tf.stack(path);
    this.initial = variables.initial(random, INITIAL_RANGE);
    this.session = settings.sequential().open(graph);
  }

  /** A network with one hidden layer that predicts the scores of embeddings. */
  private record Predictor(Ops tf, Variable hidden, Variable output) {

    /** Returns a score for each embedding, [R]. */
    Operand<TFloat32> predict(Operand<TFloat32> embeddings) {
      return tf.squeeze(
          tf.linalg.matMul(
              tf.math.tanh(tf.linalg.matMul(embeddings, hidden.value())), output.value()),
          Squeeze.axis(List.of(1L)));
    }

    /**
     * Returns a step of gradient ascent for each embedding, [R, EMBEDDING]. The step raises the
     * predicted score.
     */
    Operand<TFloat32> ascent(Operand<TFloat32> embeddings) {
      Operand<TFloat32> gradient =
          tf.gradients(predict(embeddings), List.of(embeddings)).<TFloat32>dy(0);
      Operand<TFloat32> square =
          tf.reduceSum(tf.math.square(gradient), tf.constant(1), ReduceSum.keepDims(true));
      return tf.math.mul(
          tf.constant(STEP_LENGTH),
          tf.math.mul(gradient, tf.math.rsqrt(tf.math.add(square, tf.constant(1e-12f)))));
    }
  }

  /** Returns the distribution of each decision, [R, D, C]. */
  private Distributions decode(Ops tf, Operand<TFloat32> embeddings, Variable decoder) {
    return Distributions.of(
        tf,
        tf.reshape(
            tf.math.add(tf.linalg.matMul(embeddings, decoder.value()), tf.constant(layout.mask())),
            tf.constant(new int[] {-1, layout.decisions(), layout.width()})));
  }

  /**
   * Opens an untrained network.
   *
   * @param random the generator for the initial weights
   */
  public static EmbeddingNetwork open(
      SearchSpace space, CounterRandom random, SessionSettings settings) {
    return Gpus.onNewGraph(graph -> new EmbeddingNetwork(graph, space, random, settings));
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
    for (int step = 1; step <= TRAINING_STEPS; step++) {
      try (Feeds run = runOn(architectures)) {
        adam.addTo(run, step, LEARNING_RATE);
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
    try (Feeds run = runOn(architectures);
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
   * Begins a run on architectures, as one-hot rows, [R, D * C]. An inactive decision is encoded as
   * all zeros.
   */
  private Feeds runOn(List<Architecture> architectures) {
    int row = layout.decisions() * layout.width();
    float[] values = new float[architectures.size() * row];
    for (int i = 0; i < architectures.size(); i++) {
      int[] decisions = architectures.get(i).decisions();
      boolean[] active = space.active(decisions);
      for (int step = 0; step < decisions.length; step++) {
        values[i * row + step * layout.width() + decisions[step]] = active[step] ? 1 : 0;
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
