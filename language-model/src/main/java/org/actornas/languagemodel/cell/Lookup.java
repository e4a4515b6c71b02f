package org.actornas.languagemodel.cell;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.ops.Factors;
import org.actornas.languagemodel.ops.MatrixAxis;
import org.actornas.languagemodel.ops.Mixture;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.ReduceSum;
import org.tensorflow.op.core.Squeeze;
import org.tensorflow.op.linalg.MatMul;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * Copies tokens from the training text, as infini-gram does (Liu et al., 2024), with learned
 * scores. One softmax divides the probability among the prediction so far and the K {@link
 * Successors}.
 *
 * <p>A successor has the score {@code a . f + q . e}, where f are its features and e is its
 * embedding. The cell's output o gives {@code [a, q] = o W + b + prior}. The prediction so far has
 * the score 0, or its {@linkplain Mixture#logMass mass} if it is a mixture itself. The embedding
 * gets no gradient as e, as in {@link Copying}.
 */
public final class Lookup implements Mixture {
  /** The matrix W, [H, F+E]. */
  public static final String WEIGHTS = "w_lookup";

  /** The bias b, [F+E]. */
  public static final String BIAS = "b_lookup";

  /** The prior of a: the weight of the votes and the length of the match count most. */
  public static final List<Float> PRIOR =
      List.of(-2.5f, 0.8f, 0.3f, 0.7f, 0f, 0f, 0f, 0.3f, -0.3f, 0f);

  private final Ops tf;
  private final TextInput text;
  private final LookupSources sources;
  private final Operand<TFloat32> outputs; // o, [T*B, H]
  private final Operand<TFloat32> matrix; // W
  private final Operand<TFloat32> tokens; // [T*B, K]
  private final Operand<TFloat32> keys; // e, [T*B, K, E]
  private final Operand<TFloat32> shares; // the softmax of the scores, [T*B, 1+K]

  /**
   * @param logMass that of the mixture before this one, [T*B, 1]
   */
  Lookup(
      Ops tf,
      CellWeights weights,
      TextInput text,
      LookupSources sources,
      Operand<TFloat32> outputs,
      Optional<Operand<TFloat32>> logMass) {
    this.tf = tf;
    this.text = text;
    this.sources = sources;
    this.outputs = outputs;
    this.matrix = weights.part(WEIGHTS);
    this.tokens = number(sources.tokens());
    float[] prior = new float[PRIOR.size() + text.shape().embedding()];
    IntStream.range(0, PRIOR.size()).forEach(i -> prior[i] = PRIOR.get(i));
    List<Output<TFloat32>> heads =
        split(
            tf.nn.biasAdd(
                tf.linalg.matMul(outputs, matrix),
                tf.math.add(weights.part(BIAS), tf.constant(prior))),
            PRIOR.size());
    Operand<TFloat32> missing = tf.constant(new float[1][text.shape().embedding()]);
    this.keys =
        tf.gather(
            MatrixAxis.rows(tf).join(List.of(missing, weights.embedding())),
            sources.tokens(),
            tf.constant(0));
    Operand<TFloat32> scores =
        tf.select(
            tf.math.greater(tokens, tf.constant(0f)),
            tf.math.add(
                ofEachInput(heads.get(0), sources.features(), true),
                ofEachInput(heads.get(1), keys, true)),
            tf.constant(NEVER));
    this.shares = tf.nn.softmax(join(logMass.orElseGet(() -> tf.zerosLike(first(scores))), scores));
  }

  @Override
  public Operand<TFloat32> logProbabilities(Operand<TFloat32> own, int vocabulary) {
    List<Output<TFloat32>> parts = split(shares, 1);
    Operand<TInt32> width = tf.constant(vocabulary + 1);
    Operand<TInt32> size = tf.math.mul(tf.size(parts.get(0)), width);
    Operand<TInt32> rows = tf.reshape(tf.range(tf.constant(0), size, width), tf.array(-1, 1));
    Operand<TFloat32> summed =
        tf.math.unsortedSegmentSum(parts.get(1), tf.math.add(rows, sources.tokens()), size);
    Operand<TFloat32> byToken = split(TextInput.rows(tf, summed, vocabulary + 1), 1).get(1);
    Operand<TFloat32> mixed =
        tf.math.add(
            tf.math.mul(text.byStream(tf, parts.get(0), 1), tf.math.exp(own)),
            text.byStream(tf, byToken, vocabulary));
    return tf.math.log(tf.math.add(mixed, tf.constant(LEAST_PROBABILITY)));
  }

  @Override
  public Targets ofTargets(Operand<TFloat32> own) {
    Operand<TFloat32> targets =
        TextInput.rows(tf, tf.math.add(number(text.targets()), tf.constant(1f)), 1);
    Operand<TFloat32> given = // by source, [T*B, 1+K]
        tf.math.mul(
            shares,
            join(TextInput.rows(tf, tf.math.exp(own), 1), number(tf.math.equal(tokens, targets))));
    Operand<TFloat32> p =
        tf.math.add(
            tf.reduceSum(given, tf.constant(1), ReduceSum.keepDims(true)),
            tf.constant(LEAST_PROBABILITY));
    return new Targets() {
      @Override
      public Operand<TFloat32> logLikelihoods() {
        return tf.reshape(tf.math.log(p), tf.array(-1));
      }

      @Override
      public Operand<TFloat32> total() {
        return tf.math.neg(tf.reduceSum(logLikelihoods(), tf.constant(0)));
      }

      @Override
      public Gradients gradients(Operand<TFloat32> factor, Optional<Operand<TFloat32>> dLogMass) {
        return backward(tf.math.mul(given, tf.math.reciprocal(p)), factor);
      }
    };
  }

  /**
   * The gradient of a source's score is its share minus its part of the target's probability.
   *
   * @param ofTarget these parts, [T*B, 1+K]
   */
  private Gradients backward(Operand<TFloat32> ofTarget, Operand<TFloat32> factor) {
    List<Output<TFloat32>> dScores = split(tf.math.mul(tf.math.sub(shares, ofTarget), factor), 1);
    Operand<TFloat32> dz =
        join(
            ofEachInput(dScores.get(1), sources.features(), false),
            ofEachInput(dScores.get(1), keys, false));
    return new Gradients(
        tf.math.mul(first(ofTarget), factor),
        Optional.of(dScores.get(0)),
        tf.linalg.matMul(dz, matrix, MatMul.transposeB(true)),
        Map.of(
            WEIGHTS,
            tf.linalg.matMul(outputs, dz, MatMul.transposeA(true)),
            BIAS,
            tf.reduceSum(dz, tf.constant(0))));
  }

  /** Multiplies the vector of each input, [T*B, n], by that input's own matrix. */
  private Operand<TFloat32> ofEachInput(
      Operand<TFloat32> vectors, Operand<TFloat32> matrices, boolean transposed) {
    return tf.squeeze(
        Factors.batchProduct(tf, tf.expandDims(vectors, tf.constant(1)), matrices, transposed),
        Squeeze.axis(List.of(1L)));
  }

  private Operand<TFloat32> join(Operand<TFloat32> left, Operand<TFloat32> right) {
    return MatrixAxis.columns(tf).join(List.of(left, right));
  }

  /** Splits a matrix into its first columns and the rest. */
  private List<Output<TFloat32>> split(Operand<TFloat32> whole, int columns) {
    return tf.splitV(whole, tf.array(columns, -1), tf.constant(1), 2L).output();
  }

  private Operand<TFloat32> first(Operand<TFloat32> whole) {
    return tf.slice(whole, tf.array(0, 0), tf.array(-1, 1));
  }

  private Operand<TFloat32> number(Operand<?> tensor) {
    return tf.dtypes.cast(tensor, TFloat32.class);
  }
}
