package org.actornas.languagemodel.graph;

import java.util.List;
import java.util.Map;
import org.actornas.languagemodel.cell.BackwardPass;
import org.actornas.languagemodel.cell.PreviousState;
import org.actornas.languagemodel.cell.Recurrence;
import org.actornas.languagemodel.cell.TextInput;
import org.actornas.languagemodel.cell.Unrolling;
import org.actornas.languagemodel.form.Activation;
import org.actornas.languagemodel.ops.Activations;
import org.actornas.languagemodel.ops.Factors;
import org.actornas.languagemodel.ops.MatrixAxis;
import org.actornas.languagemodel.scan.Scan;
import org.actornas.languagemodel.scan.TimeStep;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.family.TFloating;

/**
 * An LSTM in place of a cell. The pre-activation {@code z = x_t W_x + b + h_{t-1} W_h} has four
 * parts: the gates i and f, the candidate u and the gate o. Then {@code c_t = f c_{t-1} + i
 * tanh(u)} and {@code h_t = o tanh(c_t)}. The state is h followed by c.
 *
 * <p>TensorFlow's {@code BlockLSTM} cannot apply dropout to h_{t-1}, so it could not be trained
 * with the recipe of the cells.
 */
final class LstmPass implements Unrolling {

  private final Recurrence cell;
  private final PreviousState previousState;
  private final Scan<Forward> scan;

  /** The three gates and the candidate tanh(u), [H, B] each. */
  private record Gates(
      Operand<TFloat32> input,
      Operand<TFloat32> forget,
      Operand<TFloat32> output,
      Operand<TFloat32> candidate) {}

  /**
   * The tensors of one time step, [H, B] each.
   *
   * @param read h_{t-1} as {@link PreviousState} leaves it
   * @param before c_{t-1}
   * @param squashed tanh(c_t)
   */
  private record Forward(
      Operand<TFloating> read,
      Operand<TFloat32> before,
      Gates gates,
      Operand<TFloat32> memory,
      Operand<TFloat32> squashed,
      Operand<TFloat32> hidden)
      implements Scan.Step {
    @Override
    public List<Operand<TFloat32>> next() {
      return List.of(hidden, memory);
    }

    @Override
    public List<List<? extends Operand<?>>> kept() {
      return List.of(List.of(hidden), List.of(read), traced());
    }

    List<Operand<TFloat32>> traced() {
      return List.of(before, gates.input, gates.forget, gates.output, gates.candidate, squashed);
    }
  }

  /**
   * The gradients of one time step.
   *
   * @param next those of h_{t-1} and c_{t-1}
   * @param dRead that of what the recurrent matrix has read
   */
  private record Backward(
      List<Operand<TFloat32>> next, Operand<TFloating> dz, Operand<TFloat32> dRead)
      implements Scan.Step {
    @Override
    public List<List<? extends Operand<?>>> kept() {
      return List.of(List.of(dz), List.of(dRead));
    }
  }

  /** The parameters are those of a {@code ForwardPass}. */
  LstmPass(
      Recurrence cell, TextInput text, Operand<TFloat32> projection, PreviousState previousState) {
    this.cell = cell;
    this.previousState = previousState;
    Operand<TFloat32> inputs = cell.transposeSteps(projection);
    this.scan =
        Scan.forward(
            cell.scope(),
            text.steps(),
            MatrixAxis.rows(cell.scope().tf()).split(cell.transpose(text.carry()), 2),
            (loop, state) -> forward(loop, state.get(0), state.get(1), loop.current(inputs)));
  }

  private Forward forward(
      TimeStep loop, Operand<TFloat32> h, Operand<TFloat32> c, Operand<TFloat32> x) {
    Ops tf = loop.tf();
    Operand<TFloating> read = loop.factor(previousState.apply(loop, h));
    Operand<TFloat32> z = tf.math.add(x, cell.matrices().get(0).forward(loop, read));
    List<Operand<TFloat32>> parts = MatrixAxis.rows(tf).split(z, 4);
    Operand<TFloat32> i = tf.math.sigmoid(parts.get(0));
    Operand<TFloat32> f = tf.math.sigmoid(parts.get(1));
    Operand<TFloat32> u = tf.math.tanh(parts.get(2));
    Operand<TFloat32> o = tf.math.sigmoid(parts.get(3));
    Operand<TFloat32> memory = tf.math.add(tf.math.mul(f, c), tf.math.mul(i, u));
    Operand<TFloat32> squashed = tf.math.tanh(memory);
    return new Forward(read, c, new Gates(i, f, o, u), memory, squashed, tf.math.mul(o, squashed));
  }

  private Backward backward(
      TimeStep loop, Operand<TFloat32> dh, Operand<TFloat32> dcNext, Scan.Replay replay) {
    Ops tf = loop.tf();
    Forward step = scan.step();
    Operand<TFloat32> i = replay.of(step.gates().input());
    Operand<TFloat32> f = replay.of(step.gates().forget());
    Operand<TFloat32> o = replay.of(step.gates().output());
    Operand<TFloat32> u = replay.of(step.gates().candidate());
    Operand<TFloat32> s = replay.of(step.squashed());
    Operand<TFloat32> c = replay.of(step.before());
    Operand<TFloat32> dc =
        tf.math.add(dcNext, Activations.gradient(tf, Activation.TANH, s, tf.math.mul(dh, o)));
    List<Operand<TFloat32>> parts =
        List.of(
            Activations.gradient(tf, Activation.SIGMOID, i, tf.math.mul(dc, u)),
            Activations.gradient(tf, Activation.SIGMOID, f, tf.math.mul(dc, c)),
            Activations.gradient(tf, Activation.TANH, u, tf.math.mul(dc, i)),
            Activations.gradient(tf, Activation.SIGMOID, o, tf.math.mul(dh, s)));
    Operand<TFloating> dz = loop.factor(MatrixAxis.rows(tf).join(parts));
    Operand<TFloat32> dRead = cell.matrices().get(0).backward(loop, dz);
    return new Backward(List.of(previousState.apply(loop, dRead), tf.math.mul(dc, f)), dz, dRead);
  }

  @Override
  public Operand<TFloat32> states() {
    return cell.transposeSteps(scan.all(scan.step().hidden()));
  }

  @Override
  public Operand<TFloat32> last() {
    return MatrixAxis.rows(cell.scope().tf()).join(scan.last());
  }

  @Override
  public BackwardPass.Gradients gradients(Operand<TFloat32> dStates) {
    Ops tf = cell.scope().tf();
    Operand<TFloat32> dOutputs = cell.transposeSteps(dStates);
    Scan<Backward> back =
        scan.backward(
            scan.last().stream().<Operand<TFloat32>>map(tf::zerosLike).toList(),
            scan.step().traced(),
            (loop, fromNext, replay) ->
                backward(
                    loop,
                    loop.tf().math.add(fromNext.get(0), loop.current(dOutputs)),
                    fromNext.get(1),
                    replay));
    Operand<TFloating> dProjection = cell.tokenRows(back.all(back.step().dz()), 4 * cell.hidden());
    Operand<TFloating> read = scan.all(scan.step().read());
    return new BackwardPass.Gradients(
        List.of(Factors.product(tf, cell.tokenColumns(read, cell.hidden()), dProjection)),
        dProjection,
        previousState.gradients(tf, read, () -> back.all(back.step().dRead())),
        Map.of());
  }
}
