package org.actornas.strategies.policy;

import java.util.List;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.op.Ops;
import org.tensorflow.op.nn.BlockLSTM;
import org.tensorflow.op.nn.BlockLSTMGrad;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.TInt64;

/**
 * Runs an {@link Lstm} over a whole sequence in one operation. An unrolled LSTM has some operations
 * for each step, and TensorFlow's time to differentiate a graph grows with the square of its size.
 * The two forms differ only in their rounding.
 *
 * @param input the input weights W_x, [H, 4H]
 * @param recurrent the recurrent weights W_h, [H, 4H]
 * @param bias the bias b, [4H]
 */
record FusedLstm(Ops tf, Variables variables, Variable input, Variable recurrent, Variable bias) {

  /**
   * Runs the LSTM from the zero state.
   *
   * @param x the input of each step, [S, R, H]
   * @return the hidden state of each step, each [R, H]
   */
  List<Operand<TFloat32>> hidden(Operand<TFloat32> x, int steps) {
    Operand<TInt64> length = tf.constant((long) steps);
    Operand<TInt32> first = tf.constant(0);
    Operand<TFloat32> w =
        inKernelOrder(tf.concat(List.of(input.value(), recurrent.value()), first), 1);
    Operand<TFloat32> b = inKernelOrder(bias.value(), 0);
    Operand<TFloat32> zero = tf.zerosLike(tf.gather(x, first, first)); // [R, H]
    Operand<TFloat32> none = // the weights of the peepholes, which are off
        tf.constant(new float[Math.toIntExact(recurrent.shape().get(0))]);
    BlockLSTM<TFloat32> run =
        tf.nn.blockLSTM(length, x, zero, zero, w, none, none, none, b, BlockLSTM.cellClip(0f));
    Operand<TFloat32> hidden =
        variables.withOwnGradient(
            run.h(),
            dh -> {
              BlockLSTMGrad<TFloat32> back =
                  tf.nn.blockLSTMGrad(
                      length,
                      x,
                      zero,
                      zero,
                      w,
                      none,
                      none,
                      none,
                      b,
                      run.i(),
                      run.cs(),
                      run.f(),
                      run.o(),
                      run.ci(),
                      run.co(),
                      run.h(),
                      tf.zerosLike(dh),
                      dh,
                      false);
              return List.of(
                  new Variables.Flow(x, back.xGrad()),
                  new Variables.Flow(w, back.wGrad()),
                  new Variables.Flow(b, back.bGrad()));
            });
    return List.copyOf(tf.unstack(hidden, (long) steps).output());
  }

  /** Reorders the gates from [i f o g] to the [i f g o] of TensorFlow's kernel. */
  private Operand<TFloat32> inKernelOrder(Operand<TFloat32> gates, int axis) {
    List<Output<TFloat32>> each = tf.split(tf.constant(axis), gates, 4L).output();
    return tf.concat(
        List.of(each.get(0), each.get(1), each.get(3), each.get(2)), tf.constant(axis));
  }
}
