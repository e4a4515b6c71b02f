package org.actornas.strategies.policy;

import java.util.ArrayList;
import java.util.List;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Split;
import org.tensorflow.types.TFloat32;

/**
 * An LSTM cell whose input is already projected:
 *
 * <pre>
 *   [i f o g] = x W_x + b + h W_h
 *   c' = sigmoid(f) * c + sigmoid(i) * tanh(g)
 *   h' = sigmoid(o) * tanh(c')
 * </pre>
 *
 * The caller computes {@code x W_x + b} once for all steps. This is possible because x is either
 * one of a few embedding rows, or the same at every step.
 *
 * @param recurrent the recurrent weights W_h, [H, 4H], where H is the number of hidden units
 */
record Lstm(Ops tf, Operand<TFloat32> recurrent) {

  /** The hidden state h and the cell state c of R sequences, each [R, H]. */
  record State(Operand<TFloat32> hidden, Operand<TFloat32> cell) {}

  /**
   * Computes the first step, which starts from the zero state. The projected input is x W_x + b,
   * [R, 4H].
   */
  State first(Operand<TFloat32> projected) {
    Gates gates = gates(projected);
    return state(gates, tf.math.mul(gates.input, gates.candidate));
  }

  /**
   * Computes the state that follows {@code previous}. The projected input is x W_x + b, [R, 4H].
   */
  State next(Operand<TFloat32> projected, State previous) {
    Gates gates = gates(tf.math.add(projected, tf.linalg.matMul(previous.hidden, recurrent)));
    return state(
        gates,
        tf.math.add(
            tf.math.mul(gates.forget, previous.cell), tf.math.mul(gates.input, gates.candidate)));
  }

  /**
   * Runs the LSTM from the zero state, and returns the hidden state of each step.
   *
   * @param projected the projected input of each step, [R, 4H] each; must not be empty
   */
  List<Operand<TFloat32>> unroll(List<? extends Operand<TFloat32>> projected) {
    State state = first(projected.get(0));
    List<Operand<TFloat32>> hidden = new ArrayList<>(List.of(state.hidden));
    for (Operand<TFloat32> input : projected.subList(1, projected.size())) {
      state = next(input, state);
      hidden.add(state.hidden);
    }
    return hidden;
  }

  private State state(Gates gates, Operand<TFloat32> cell) {
    return new State(tf.math.mul(gates.output, tf.math.tanh(cell)), cell);
  }

  private Gates gates(Operand<TFloat32> preactivations) {
    Split<TFloat32> parts = tf.split(tf.constant(1), preactivations, 4L);
    return new Gates(
        tf.math.sigmoid(parts.output().get(0)),
        tf.math.sigmoid(parts.output().get(1)),
        tf.math.sigmoid(parts.output().get(2)),
        tf.math.tanh(parts.output().get(3)));
  }

  private record Gates(
      Operand<TFloat32> input,
      Operand<TFloat32> forget,
      Operand<TFloat32> output,
      Operand<TFloat32> candidate) {}
}
