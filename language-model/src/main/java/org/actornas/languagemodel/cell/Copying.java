package org.actornas.languagemodel.cell;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.actornas.languagemodel.form.PartKind;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.ops.Factors;
import org.actornas.languagemodel.ops.Mixture;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.ReduceSum;
import org.tensorflow.op.core.Squeeze;
import org.tensorflow.op.linalg.MatMul;
import org.tensorflow.types.TBool;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * Copies tokens from the text so far, in the manner of the pointer sentinel (Merity et al., 2016).
 * One softmax over scores divides the probability among three kinds of source:
 *
 * <ul>
 *   <li>the model's own softmax, with the score s,
 *   <li>each of the M {@link Matches}, with the score {@code q . e + a . f},
 *   <li>each of the R most recent tokens, with the score {@code q . e - ln(d) / 2}.
 * </ul>
 *
 * <p>Here e is the embedding of a source's token, d is its distance, and f are the F {@linkplain
 * #features features} of a match. The cell's output o gives {@code [s, a, q] = o W + b + prior}.
 * The embedding gets no gradient as e, which saves scattering one for each source.
 *
 * <p>The streams come first in the tensors of this class: [B, T, n].
 */
public final class Copying implements Mixture {
  /** The matrix W, [H, 1+F+E]. */
  public static final String WEIGHTS = "w_copy";

  /** The bias b, [1+F+E]. */
  public static final String BIAS = "b_copy";

  /** The number of matches of an input, M. */
  public static final int MATCHES = 16;

  /** The number of last tokens that can be copied without a match, R. */
  public static final int RECENT = 200;

  /** The number of last tokens that a stream without a window can still copy. */
  public static final int LAST = 3;

  /** The prior of s and a: long and near matches count most. */
  public static final List<Float> PRIOR =
      List.of(4f, -1f, 2f, 2f, 1f, 0.5f, 0.25f, 0.25f, 0.25f, 0.25f, 0f, -1.5f, 0f);

  private static final int FEATURES = PRIOR.size() - 1;

  private final Ops tf;
  private final TextInput text;
  private final CopySources sources;
  private final int embedding;
  private final Operand<TFloat32> outputs; // o, [T*B, H]
  private final Operand<TFloat32> matrix; // W
  private final Operand<TFloat32> features; // [B, T, M, F]
  private final Operand<TFloat32> matchKeys; // e, and 1 for a missing token: [B, T, M, E+1]
  private final Operand<TFloat32> recentKeys; // likewise, [B, R-1+T, E+1]
  private final Operand<TFloat32> shares; // the softmax of the scores, [B, T, 1+M+R-1+T]

  Copying(
      Ops tf, CellWeights weights, TextInput text, CopySources sources, Operand<TFloat32> outputs) {
    WeightsShape shape = text.shape();
    this.tf = tf;
    this.text = text;
    this.sources = sources;
    this.embedding = shape.embedding();
    this.outputs = outputs;
    this.matrix = weights.part(WEIGHTS);
    float[] prior = new float[PRIOR.size() + embedding];
    IntStream.range(0, PRIOR.size()).forEach(i -> prior[i] = PRIOR.get(i));
    Operand<TFloat32> z =
        tf.nn.biasAdd(
            tf.linalg.matMul(outputs, matrix), tf.math.add(weights.part(BIAS), tf.constant(prior)));
    List<Output<TFloat32>> heads = split(byStream(z, prior.length), 1, FEATURES);
    Operand<TFloat32> query =
        join(heads.get(2), tf.fill(tf.shape(heads.get(0)), tf.constant(NEVER)));

    Operand<TFloat32> keys = keys(weights.embedding());
    this.features = tf.gather(tf.constant(features()), sources.kinds(), tf.constant(0));
    this.matchKeys = tf.gather(keys, sources.tokens(), tf.constant(0));
    this.recentKeys = tf.gather(keys, sources.recent(), tf.constant(0));
    Operand<TFloat32> ofMatches =
        tf.math.add(ofEachInput(query, matchKeys, true), ofEachInput(heads.get(1), features, true));
    Operand<TFloat32> ofRecent =
        tf.math.add(
            product(query, recentKeys, true), nearness(shape.parts().size(PartKind.COPYING)));
    this.shares = tf.nn.softmax(join(heads.get(0), ofMatches, ofRecent));
  }

  /** Returns the embedding with a first row and a last column for a missing token, [V+1, E+1]. */
  private Operand<TFloat32> keys(Operand<TFloat32> table) {
    float[][] missing = new float[1][embedding + 1];
    missing[0][embedding] = 1;
    Operand<TFloat32> wider =
        tf.pad(table, tf.constant(new int[][] {{0, 0}, {0, 1}}), tf.constant(0f));
    return tf.concat(List.of(tf.constant(missing), wider), tf.constant(0));
  }

  /**
   * Returns the features of each kind of match. They are: 1; for each length from 1 to 8, whether
   * that many last tokens agree; half the number of other tokens that agree; the octave of the
   * distance, scaled to about [-1, 1]; and that octave if the last two tokens agree.
   */
  private static float[][] features() {
    float[][] table = new float[Matches.OCTAVES << Matches.CONTEXT][FEATURES];
    for (int kind = 0; kind < table.length; kind++) {
      int pattern = kind / Matches.OCTAVES;
      int length =
          Integer.numberOfLeadingZeros(
              ~pattern << (Integer.SIZE - Matches.CONTEXT)
                  | 1 << (Integer.SIZE - Matches.CONTEXT - 1));
      float octave = (kind % Matches.OCTAVES - 5) / 4f;
      Arrays.fill(table[kind], 0, 1 + length, 1);
      table[kind][FEATURES - 3] = (Integer.bitCount(pattern) - length) / 2f;
      table[kind][FEATURES - 2] = octave;
      table[kind][FEATURES - 1] = length >= 2 ? octave : 0;
    }
    return table;
  }

  /**
   * Returns the term of the distance in the scores of the recent tokens: [T, R-1+T], or that for
   * each stream.
   */
  private Operand<TFloat32> nearness(int window) {
    Operand<TFloat32> distances = distances(tf, text.steps(), RECENT);
    Operand<TFloat32> near =
        tf.select(
            within(tf, distances, Math.min(window, RECENT)),
            tf.math.mul(tf.math.log(distances), tf.constant(-0.5f)),
            tf.constant(NEVER));
    if (sources.withoutWindow().isEmpty()) {
      return near;
    }
    Operand<TFloat32> beyond = number(tf.math.greater(distances, tf.constant(1f * LAST)));
    return tf.math.add(
        near, tf.math.mul(sources.withoutWindow().get(), tf.math.mul(beyond, tf.constant(NEVER))));
  }

  /**
   * Returns the distance of each token from each target, [T, reach-1+T]. An input has the distance
   * 1 from its own target, and later inputs have less.
   *
   * @param reach the distance of the first token from the first target
   */
  static Operand<TFloat32> distances(Ops tf, Operand<TInt32> steps, int reach) {
    // A range of floats would wait for its bounds to come back from the GPU.
    Operand<TInt32> one = tf.constant(1);
    Operand<TInt32> targets = tf.range(one, tf.math.add(steps, one), one);
    Operand<TInt32> tokens = tf.range(tf.constant(1 - reach), steps, one);
    return tf.math.sub(
        tf.expandDims(tf.dtypes.cast(targets, TFloat32.class), one),
        tf.dtypes.cast(tokens, TFloat32.class));
  }

  static Operand<TBool> within(Ops tf, Operand<TFloat32> distances, int window) {
    return tf.math.logicalAnd(
        tf.math.greater(distances, tf.constant(0f)),
        tf.math.lessEqual(distances, tf.constant(1f * window)));
  }

  @Override
  public Operand<TFloat32> logProbabilities(Operand<TFloat32> own, int vocabulary) {
    List<Output<TFloat32>> parts = split(shares, 1, MATCHES);
    Operand<TInt32> ofInputs = tf.shape(parts.get(0)); // [B, T, 1]
    Operand<TInt32> width = tf.constant(vocabulary + 1);
    Operand<TInt32> size = tf.math.mul(tf.size(parts.get(0)), width);
    Operand<TInt32> rows = tf.reshape(tf.range(tf.constant(0), size, width), ofInputs);
    Operand<TInt32> recent = tf.expandDims(sources.recent(), tf.constant(1));
    Operand<TFloat32> copied =
        tf.math.add(
            tf.math.unsortedSegmentSum(parts.get(1), tf.math.add(rows, sources.tokens()), size),
            tf.math.unsortedSegmentSum(parts.get(2), tf.math.add(rows, recent), size));
    Operand<TFloat32> byToken =
        tf.slice(
            tf.reshape(copied, tf.math.mul(ofInputs, tf.array(1, 1, vocabulary + 1))),
            tf.array(0, 0, 1),
            tf.array(-1, -1, -1));
    Operand<TFloat32> mixed = tf.math.add(tf.math.mul(parts.get(0), tf.math.exp(own)), byToken);
    return tf.math.log(tf.math.add(mixed, tf.constant(LEAST_PROBABILITY)));
  }

  @Override
  public Operand<TFloat32> logMass() {
    return tf.math.neg(
        tf.math.log(tf.math.add(rows(first(shares, 1), 1), tf.constant(LEAST_PROBABILITY))));
  }

  @Override
  public Targets ofTargets(Operand<TFloat32> own) {
    return new MixedTargets(own);
  }

  /** The probability p of each target is the sum of what the sources give it. */
  private final class MixedTargets implements Targets {
    private final Operand<TFloat32> given; // by source, [B, T, 1+M+R-1+T]
    private final Operand<TFloat32> p; // [B, T, 1]

    private MixedTargets(Operand<TFloat32> own) {
      Operand<TFloat32> targets = byStream(tf.math.add(number(text.targets()), tf.constant(1f)), 1);
      Operand<TFloat32> recent = tf.expandDims(number(sources.recent()), tf.constant(1));
      Operand<TFloat32> hits =
          join(
              byStream(tf.math.exp(own), 1),
              number(tf.math.equal(number(sources.tokens()), targets)),
              number(tf.math.equal(recent, targets)));
      this.given = tf.math.mul(shares, hits);
      this.p =
          tf.math.add(
              tf.reduceSum(given, tf.constant(2), ReduceSum.keepDims(true)),
              tf.constant(LEAST_PROBABILITY));
    }

    @Override
    public Operand<TFloat32> logLikelihoods() {
      return tf.reshape(rows(tf.math.log(p), 1), tf.array(-1));
    }

    @Override
    public Operand<TFloat32> total() {
      return tf.math.neg(tf.reduceSum(tf.math.log(p), tf.array(0, 1, 2)));
    }

    /** The gradient of a source's score is its share minus its part of p. */
    @Override
    public Gradients gradients(Operand<TFloat32> factor, Optional<Operand<TFloat32>> dLogMass) {
      Operand<TFloat32> ofTarget = tf.math.mul(given, tf.math.reciprocal(p));
      List<Operand<TFloat32>> dScores =
          dLogMass
              .map(dMass -> withMass(ofTarget, byStream(factor, 1), byStream(dMass, 1)))
              .orElseGet(() -> List.copyOf(split(tf.math.sub(shares, ofTarget), 1, MATCHES)));
      Operand<TFloat32> dQuery =
          tf.math.add(
              ofEachInput(dScores.get(1), matchKeys, false),
              product(dScores.get(2), recentKeys, false));
      Operand<TFloat32> dHeads =
          join(
              dScores.get(0),
              ofEachInput(dScores.get(1), features, false),
              first(dQuery, embedding));
      Operand<TFloat32> dRows = rows(dHeads, PRIOR.size() + embedding);
      Operand<TFloat32> dz = dLogMass.isPresent() ? dRows : tf.math.mul(dRows, factor);
      return new Gradients(
          tf.math.mul(rows(first(ofTarget, 1), 1), factor),
          Optional.empty(),
          tf.linalg.matMul(dz, matrix, MatMul.transposeB(true)),
          Map.of(
              WEIGHTS, tf.linalg.matMul(outputs, dz, MatMul.transposeA(true)),
              BIAS, tf.reduceSum(dz, tf.constant(0))));
    }

    /**
     * Returns the gradients of the scores, with the factor applied. The mass grows with each score
     * by its share, and falls with s.
     */
    private List<Operand<TFloat32>> withMass(
        Operand<TFloat32> ofTarget, Operand<TFloat32> factor, Operand<TFloat32> dMass) {
      List<Output<TFloat32>> parts =
          split(
              tf.math.sub(
                  tf.math.mul(shares, tf.math.add(factor, dMass)), tf.math.mul(ofTarget, factor)),
              1,
              MATCHES);
      return List.of(tf.math.sub(parts.get(0), dMass), parts.get(1), parts.get(2));
    }
  }

  /** Multiplies the vector of each input, [B, T, n], by that input's own matrix. */
  private Operand<TFloat32> ofEachInput(
      Operand<TFloat32> vectors, Operand<TFloat32> matrices, boolean transposed) {
    return tf.squeeze(
        product(tf.expandDims(vectors, tf.constant(2)), matrices, transposed),
        Squeeze.axis(List.of(2L)));
  }

  private Operand<TFloat32> product(
      Operand<TFloat32> left, Operand<TFloat32> right, boolean transposed) {
    return Factors.batchProduct(tf, left, right, transposed);
  }

  private Operand<TFloat32> byStream(Operand<TFloat32> rows, int columns) {
    return text.byStream(tf, rows, columns);
  }

  /** Converts [B, T, n] to [T*B, n]. */
  private Operand<TFloat32> rows(Operand<TFloat32> byStream, int columns) {
    return TextInput.rows(tf, tf.linalg.transpose(byStream, tf.array(1, 0, 2)), columns);
  }

  private Operand<TFloat32> join(Operand<TFloat32> left, Operand<TFloat32> right) {
    return tf.concat(List.of(left, right), tf.constant(2));
  }

  private Operand<TFloat32> join(
      Operand<TFloat32> left, Operand<TFloat32> middle, Operand<TFloat32> right) {
    return tf.concat(List.of(left, middle, right), tf.constant(2));
  }

  /** Splits the last axis into two parts of given sizes and the rest. */
  private List<Output<TFloat32>> split(Operand<TFloat32> tensor, int left, int middle) {
    return tf.splitV(tensor, tf.array(left, middle, -1), tf.constant(2), 3L).output();
  }

  private Operand<TFloat32> first(Operand<TFloat32> tensor, int columns) {
    return tf.slice(tensor, tf.array(0, 0, 0), tf.array(-1, -1, columns));
  }

  private Operand<TFloat32> number(Operand<?> tensor) {
    return tf.dtypes.cast(tensor, TFloat32.class);
  }
}
