package org.actornas.languagemodel.dropout;

import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.random.CounterRandom.Purpose;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.SessionSettings;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * Dropout masks that the graph draws itself, so that a GPU receives only their seeds. They have the
 * distribution of {@link DropoutMasks}, but other values. The minibatch must be a single shard.
 */
public final class GraphMasks {
  private final Ops tf;
  private final Dropouts rates;
  private final WeightsShape shape;
  private final Operand<TInt32> seeds; // two for each mask
  private int masks;

  public GraphMasks(Ops tf, Dropouts rates, WeightsShape shape) {
    this.tf = tf;
    this.rates = rates;
    this.shape = shape;
    this.seeds = tf.placeholder(TInt32.class);
  }

  /** Draws one [H, C] mask with the rate 0.5. It is the same on all devices. */
  public static float[] sample(SessionSettings settings, WeightsShape shape, CounterRandom random) {
    try (Graph graph = new Graph();
        Session session = settings.open(graph);
        Feeds run = new Feeds(session)) {
      GraphMasks masks = new GraphMasks(GraphScope.of(graph, settings).tf(), Dropouts.NONE, shape);
      run.fetch(masks.mask(0.5f, shape.hidden(), shape.cellColumns()));
      masks.feed(run, random, 0);
      try (Result result = run.run()) {
        return Feeds.array(result, 0);
      }
    }
  }

  public WeightDropout ofWeights() {
    return new WeightDropout(
        IntStream.range(0, rates.weights() == 0 ? 0 : shape.nodes())
            .mapToObj(node -> mask(rates.weights(), shape.hidden(), shape.cellColumns()))
            .toList());
  }

  /**
   * Draws the masks of a minibatch.
   *
   * @param tokens the ids of the input tokens, [T*B]
   */
  public DropoutInput ofText(Operand<TInt32> tokens, int batch) {
    return new DropoutInput(
        rates.embedding() == 0
            ? null
            : tf.gather(mask(rates.embedding(), shape.vocabulary(), 1), tokens, tf.constant(0)),
        rates.input() == 0 ? null : mask(rates.input(), batch, shape.embedding()),
        rates.state() == 0 ? null : mask(rates.state(), batch, shape.hidden()),
        rates.output() == 0 ? null : mask(rates.output(), batch, shape.hidden()));
  }

  private Operand<TFloat32> mask(float rate, int rows, int columns) {
    Operand<TInt32> seed = tf.slice(seeds, tf.array(2 * masks), tf.array(2));
    masks++;
    Operand<TFloat32> uniform = tf.random.statelessRandomUniform(tf.array(rows, columns), seed);
    return tf.select(
        tf.math.less(uniform, tf.constant(rate)), tf.constant(0f), tf.constant(1 / (1 - rate)));
  }

  /** Feeds the seeds of a step. The same {@code counter} always gives the same masks. */
  public void feed(Feeds feeds, CounterRandom random, long counter) {
    RandomGenerator draws = random.at(Purpose.DROPOUT, counter);
    feeds.vector(seeds, IntStream.generate(draws::nextInt).limit(2L * masks).toArray());
  }
}
