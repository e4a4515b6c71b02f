package org.actornas.strategies.policy;

import org.actornas.tensorflow.Variable;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/**
 * The variables of the policy. There are V embedding rows, H hidden units, D decisions and at most
 * C choices for a decision.
 *
 * @param embedding the embedding matrix E, [V, H]. It has one row for the start input and one row
 *     per choice. The last decision has no rows
 * @param input the LSTM's input weights W_x, [H, 4H]
 * @param recurrent the LSTM's recurrent weights W_h, [H, 4H]
 * @param bias the LSTM's bias b, [4H]
 * @param output the weights of the output layers, [D, H, C]
 * @param outputBias the biases of the output layers, [D, 1, C]
 */
record PolicyVariables(
    Variable embedding,
    Variable input,
    Variable recurrent,
    Variable bias,
    Variable output,
    Variable outputBias) {

  /** The name suffix of every output layer's bias. These biases start at 0. */
  static final String OUTPUT_BIAS = "output-bias";

  static PolicyVariables add(Variables variables, DecisionLayout layout, int hidden) {
    int gates = 4 * hidden;
    return new PolicyVariables(
        variables.add("embedding", Shape.of(layout.rows(), hidden)),
        variables.add("lstm-input", Shape.of(hidden, gates)),
        variables.add("lstm-recurrent", Shape.of(hidden, gates)),
        variables.add("lstm-bias", Shape.of(gates)),
        variables.add("output", Shape.of(layout.decisions(), hidden, layout.width())),
        variables.add(OUTPUT_BIAS, Shape.of(layout.decisions(), 1, layout.width())));
  }

  /** Computes the projected LSTM input {@code E W_x + b} for every embedding row, [V, 4H]. */
  Operand<TFloat32> projectedEmbedding(Ops tf) {
    return tf.math.add(tf.linalg.matMul(embedding.value(), input.value()), bias.value());
  }
}
