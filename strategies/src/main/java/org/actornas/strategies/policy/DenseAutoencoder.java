package org.actornas.strategies.policy;

import java.util.List;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/** An encoder and a decoder of one fully connected layer each, which learn from few results. */
final class DenseAutoencoder implements Autoencoder {
  private static final int EMBEDDING = 32;

  private final Ops tf;
  private final DecisionLayout layout;
  private final Variable encoder;
  private final Variable decoder;

  DenseAutoencoder(Ops tf, Variables variables, DecisionLayout layout) {
    this.tf = tf;
    this.layout = layout;
    int inputs = layout.decisions() * layout.width();
    this.encoder = variables.add("encoder", Shape.of(inputs, EMBEDDING));
    this.decoder = variables.add("decoder", Shape.of(EMBEDDING, inputs));
  }

  @Override
  public Operand<TFloat32> encode(Operand<TFloat32> choices) {
    return tf.math.tanh(tf.linalg.matMul(choices, encoder.value()));
  }

  @Override
  public Operand<TFloat32> summary(Operand<TFloat32> embeddings) {
    return embeddings;
  }

  @Override
  public int width() {
    return EMBEDDING;
  }

  @Override
  public float stepLength() {
    return 0.3f;
  }

  @Override
  public Operand<TFloat32> logLikelihood(Operand<TFloat32> embeddings, Operand<TFloat32> choices) {
    return tf.math.mean(
        distributions(embeddings).logProbabilitiesOf(byDecision(choices)),
        tf.constant(new int[] {0, 1}));
  }

  @Override
  public Operand<TInt32> decode(List<Operand<TFloat32>> embeddings) {
    return tf.stack(
        embeddings.stream()
            .<Operand<TInt32>>map(
                one ->
                    tf.math.argMax(
                        distributions(one).logProbabilities(), tf.constant(2), TInt32.class))
            .toList());
  }

  /** Returns the distribution of each decision, [R, D, C]. */
  private Distributions distributions(Operand<TFloat32> embeddings) {
    return Distributions.of(
        tf,
        byDecision(
            tf.math.add(
                tf.linalg.matMul(embeddings, decoder.value()), tf.constant(layout.mask()))));
  }

  private Operand<TFloat32> byDecision(Operand<TFloat32> rows) {
    return tf.reshape(rows, tf.constant(new int[] {-1, layout.decisions(), layout.width()}));
  }
}
