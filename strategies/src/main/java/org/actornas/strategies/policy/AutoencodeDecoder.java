package org.actornas.strategies.policy;

import java.util.Collections;
import java.util.List;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;

/**
 * Reconstructs the decisions from the policy's final hidden state h_D alone. The decoder is an LSTM
 * with its own weights. It starts from the zero state, and its only input at every step is h_D. It
 * never sees the decisions themselves.
 *
 * <p>The decoder reconstructs the first D-1 of the D decisions. The policy never reads the last
 * one, so no hidden state contains it. The logits have no temperature and no tanh, because nothing
 * is sampled from the decoder.
 *
 * <p>The {@linkplain org.actornas.strategies.policy package documentation} defines the symbols in
 * the tensor shapes.
 *
 * @param context the weights of the input h_D, [H, 4H]
 * @param recurrent the recurrent weights, [H, 4H]
 * @param bias the bias of the LSTM, [4H]
 * @param output the weights of the output layers, [D-1, H, C]
 * @param outputBias the biases of the output layers, [D-1, 1, C]
 */
record AutoencodeDecoder(
    Variable context, Variable recurrent, Variable bias, Variable output, Variable outputBias) {

  static AutoencodeDecoder add(Variables variables, DecisionLayout layout, int hidden) {
    int gates = 4 * hidden;
    int steps = layout.decisions() - 1;
    return new AutoencodeDecoder(
        variables.add("decoder-context", Shape.of(hidden, gates)),
        variables.add("decoder-recurrent", Shape.of(hidden, gates)),
        variables.add("decoder-bias", Shape.of(gates)),
        variables.add("decoder-output", Shape.of(steps, hidden, layout.width())),
        variables.add(
            "decoder-" + PolicyVariables.OUTPUT_BIAS, Shape.of(steps, 1, layout.width())));
  }

  /**
   * The masked logits of the first D-1 decisions, [D-1, M, C].
   *
   * @param finalHidden the state h_D for each of M architectures, [M, H]
   */
  Operand<TFloat32> logits(
      Ops tf, Variables variables, DecisionLayout layout, Operand<TFloat32> finalHidden) {
    int steps = layout.decisions() - 1;
    List<Operand<TFloat32>> hidden;
    if (layout.isLong()) {
      hidden =
          new FusedLstm(tf, variables, context, recurrent, bias)
              .hidden(tf.stack(Collections.nCopies(steps, finalHidden)), steps);
    } else {
      Operand<TFloat32> projected =
          tf.math.add(tf.linalg.matMul(finalHidden, context.value()), bias.value());
      hidden = new Lstm(tf, recurrent.value()).unroll(Collections.nCopies(steps, projected));
    }
    return OutputLayers.plain(tf, layout, output, outputBias).logits(tf.stack(hidden));
  }
}
