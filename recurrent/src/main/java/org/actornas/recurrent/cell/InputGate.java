package org.actornas.recurrent.cell;

import java.util.Map;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.linalg.MatMul;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.family.TFloating;

/**
 * The part that lets the input gate the previous state, as the first round of a Mogrifier does
 * (Melis et al., 2020). The recurrent matrix reads {@code g_t h_{t-1}}, where {@code g_t = 2
 * sigmoid(k x_t G)}. The gates of all time steps come from one product before the loop.
 */
public final class InputGate {
  /** The matrix G, [E, H]. */
  public static final String WEIGHTS = "w_gate";

  /** The factor k. Embeddings are small, so without it the gate would learn slowly. */
  public static final float STEEPNESS = 4;

  private final Recurrence cell;
  private final Ops tf;
  private final Operand<TFloating> words; // x, [T*B, E]
  private final Operand<TFloating> matrix; // G
  private final Operand<TFloat32> steepness;
  private final Operand<TFloat32> halves; // g / 2, [T*B, H]
  private final Operand<TFloat32> gates; // g, [T, H, B]

  /**
   * @param words the gradient of x, [T*B, E]
   */
  record Gradients(Operand<TFloat32> words, Map<String, Operand<TFloat32>> weights) {}

  static Map<String, int[]> weights(WeightsShape shape) {
    return Map.of(WEIGHTS, new int[] {shape.embedding(), shape.hidden()});
  }

  InputGate(Recurrence cell, CellWeights weights, TextInput text, Operand<TFloating> words) {
    this.cell = cell;
    this.tf = cell.scope().tf();
    this.words = words;
    this.matrix = cell.scope().factor(weights.part(WEIGHTS));
    this.steepness = text.parts().steepness().orElseThrow();
    this.halves = tf.math.sigmoid(tf.math.mul(Factors.product(tf, words, matrix), steepness));
    this.gates = cell.transposeSteps(text.byStep(tf, tf.math.add(halves, halves), cell.hidden()));
  }

  /** Multiplies the state or its gradient by g_t, in the body of a loop. */
  Operand<TFloat32> apply(TimeLoop loop, Operand<TFloat32> state) {
    return loop.tf().math.mul(state, loop.current(gates));
  }

  /**
   * For the gated state p and {@code u = k x G}, the gradient is {@code du = dp p (1 - g / 2)}.
   *
   * @param gated p, [T, H, B]
   * @param dGated its gradient dp, [T, H, B]
   */
  Gradients gradients(Operand<TFloat32> gated, Operand<TFloat32> dGated) {
    Operand<TFloating> dProduct =
        cell.scope()
            .factor(
                tf.math.mul(
                    cell.tokenRows(tf.math.mul(gated, dGated), cell.hidden()),
                    tf.math.sub(steepness, tf.math.mul(halves, steepness))));
    return new Gradients(
        Factors.product(tf, dProduct, matrix, MatMul.transposeB(true)),
        Map.of(WEIGHTS, Factors.product(tf, words, dProduct, MatMul.transposeA(true))));
  }
}
