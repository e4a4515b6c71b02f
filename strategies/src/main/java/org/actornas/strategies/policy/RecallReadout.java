package org.actornas.strategies.policy;

import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.OneHot;
import org.tensorflow.op.linalg.MatMul;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * Reconstructs all earlier decisions from each hidden state of the LSTM. Each decision has one
 * linear layer, which all states share. So all states must encode the decision in the same way.
 *
 * <pre>
 *   q_ts = softmax(h_t V_s + b_s)                    for s < t
 *   L_Sup = -1/(D-1) sum_s 1/(D-1-s) sum_{t > s} log q_ts(a_s)       mean over architectures
 * </pre>
 *
 * Here q_ts is the prediction of decision s from the hidden state h_t. Steps are counted from 0, so
 * h_t has read the decisions a_0 to a_{t-1}. No state has read the last decision. The loss averages
 * over the states that have read a decision, and then over the decisions.
 *
 * <p>The cost grows with the square of D. So in a large space, the sum over t has only a few evenly
 * spaced states, which include the last one.
 *
 * <p>The {@linkplain org.actornas.strategies.policy package documentation} defines the symbols in
 * the tensor shapes.
 *
 * @param output the matrices V_s side by side, [H, (D-1) * C]
 * @param outputBias the vectors b_s one after another, [(D-1) * C]
 */
record RecallReadout(Variable output, Variable outputBias) {
  /** The most logits that the loss computes for one architecture. Every cell needs fewer. */
  private static final int MAX_LOGITS = 320_000;

  /** The most states that a large space recalls its decisions from. */
  private static final int SPACED_STATES = 16;

  static RecallReadout add(Variables variables, DecisionLayout layout, int hidden) {
    int columns = (layout.decisions() - 1) * layout.width();
    return new RecallReadout(
        variables.add("recall-output", Shape.of(hidden, columns)),
        variables.add("recall-" + PolicyVariables.OUTPUT_BIAS, Shape.of(columns)));
  }

  /**
   * Computes the scalar loss over M architectures.
   *
   * @param hidden the hidden states h_1 to h_{D-1}, each [M, H]
   * @param oneHot the one-hot encodings of decisions 0 to D-2, [D-1, M, C]
   * @param weights the weight of each architecture, [M]
   */
  Operand<TFloat32> loss(
      Ops tf,
      DecisionLayout layout,
      List<Operand<TFloat32>> hidden,
      Operand<TFloat32> oneHot,
      Operand<TFloat32> weights) {
    int steps = layout.decisions() - 1;
    int[] columns = choiceColumns(layout);
    Operand<TInt32> choices = tf.constant(columns); // [K], where K is the total number of choices
    int[] used = usedStates(layout, columns.length); // [T]
    List<Operand<TFloat32>> usedHidden = IntStream.of(used).mapToObj(hidden::get).toList();
    Operand<TFloat32> states = // [T * M, H]; tf.concat needs at least two tensors
        used.length == 1 ? usedHidden.get(0) : tf.concat(usedHidden, tf.constant(0));
    // Use one row per choice, without padding. This is faster than a softmax over a few columns.
    Operand<TInt32> rowAxis = tf.constant(0);
    Operand<TFloat32> matrix =
        tf.gather(
            tf.linalg.transpose(output.value(), tf.constant(new int[] {1, 0})), choices, rowAxis);
    Operand<TFloat32> bias =
        tf.expandDims(tf.gather(outputBias.value(), choices, rowAxis), tf.constant(1));
    Operand<TFloat32> logits = // [K, T * M]
        tf.math.add(tf.linalg.matMul(matrix, states, MatMul.transposeB(true)), bias);
    Operand<TFloat32> padded = // [(D-1) * C, M]
        tf.reshape(
            tf.linalg.transpose(oneHot, tf.constant(new int[] {0, 2, 1})),
            tf.constant(new int[] {steps * layout.width(), -1}));
    Operand<TFloat32> made =
        tf.tile(tf.gather(padded, choices, rowAxis), tf.constant(new int[] {1, used.length}));
    int width = layout.width();
    int[] decisions = Arrays.stream(columns).map(column -> column / width).toArray();
    Operand<TFloat32> losses =
        tf.reshape(
            crossEntropies(tf, logits, made, decisions, used.length < steps),
            tf.constant(new int[] {steps * used.length, -1}));
    return tf.reduceSum(
        tf.math.mul(tf.linalg.matMul(counts(tf, steps, used), losses), weights),
        tf.constant(new int[] {0, 1}));
  }

  /** Returns the indices of the T states from which the decisions are recalled, ascending. */
  private static int[] usedStates(DecisionLayout layout, int choices) {
    int steps = layout.decisions() - 1;
    int affordable = Math.max(1, MAX_LOGITS / choices);
    int count = layout.isLong() || affordable < steps ? Math.min(affordable, SPACED_STATES) : steps;
    return IntStream.rangeClosed(1, count).map(i -> i * steps / count - 1).toArray();
  }

  /** Returns the indices of the output columns that are not padding. */
  private static int[] choiceColumns(DecisionLayout layout) {
    int width = layout.width();
    return IntStream.range(0, (layout.decisions() - 1) * width)
        .filter(column -> column % width < layout.space().choices(column / width))
        .toArray();
  }

  /**
   * Computes the cross-entropy {@code -log q(a_s)} for each decision s and each of R states, [D-1,
   * R].
   *
   * @param logits the logits, [K, R], where K is the total number of choices
   * @param made the one-hot encoding of the choices that were made, [K, R]
   * @param decisions the index of the decision that each choice belongs to, in ascending order, [K]
   * @param isLarge whether a matrix of decisions and choices would be too large. For a small space,
   *     a product with this matrix is the fastest way to sum over the choices of each decision
   */
  private static Operand<TFloat32> crossEntropies(
      Ops tf, Operand<TFloat32> logits, Operand<TFloat32> made, int[] decisions, boolean isLarge) {
    Operand<TInt32> segments = tf.constant(decisions);
    Operand<TInt32> count = tf.constant(decisions[decisions.length - 1] + 1);
    // subtracting the largest logit of each decision prevents an overflow
    Operand<TFloat32> largest =
        tf.gather(tf.math.unsortedSegmentMax(logits, segments, count), segments, tf.constant(0));
    Operand<TFloat32> shifted = tf.math.sub(logits, tf.stopGradient(largest));
    if (isLarge) {
      return tf.math.sub(
          tf.math.log(tf.math.unsortedSegmentSum(tf.math.exp(shifted), segments, count)),
          tf.math.unsortedSegmentSum(tf.math.mul(shifted, made), segments, count));
    }
    Operand<TFloat32> sums =
        tf.oneHot(segments, count, tf.constant(1f), tf.constant(0f), OneHot.axis(0L)); // [D-1, K]
    return tf.math.sub(
        tf.math.log(tf.linalg.matMul(sums, tf.math.exp(shifted))),
        tf.linalg.matMul(sums, tf.math.mul(shifted, made)));
  }

  /**
   * Returns the weight of each prediction in the loss, [1, (D-1) * T]. The weight is {@code 1 /
   * ((D-1) n)} if h_t is one of the n used states that have read a_s, otherwise 0. The weights are
   * ordered by s, and then by t (which starts at 1).
   */
  private static Operand<TFloat32> counts(Ops tf, int steps, int[] used) {
    float[] counts = new float[steps * used.length];
    int first = 0;
    for (int decision = 0; decision < steps; decision++) {
      first += used[first] < decision ? 1 : 0;
      for (int state = first; state < used.length; state++) {
        counts[decision * used.length + state] = 1f / (steps * (float) (used.length - first));
      }
    }
    return tf.reshape(tf.constant(counts), tf.constant(new int[] {1, counts.length}));
  }
}
