package org.actornas.languagemodel.graph;

import java.util.List;
import java.util.Map;
import org.actornas.languagemodel.cell.BackwardPass;
import org.actornas.languagemodel.cell.PreviousState;
import org.actornas.languagemodel.cell.Recurrence;
import org.actornas.languagemodel.cell.Tape;
import org.actornas.languagemodel.cell.TextInput;
import org.actornas.languagemodel.cell.TimeLoop;
import org.actornas.languagemodel.cell.TimeLoop.LoopVariable;
import org.actornas.languagemodel.cell.Unrolling;
import org.actornas.languagemodel.form.Activation;
import org.actornas.languagemodel.ops.Activations;
import org.actornas.languagemodel.ops.Factors;
import org.actornas.languagemodel.ops.MatrixAxis;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.family.TFloating;
import org.tensorflow.types.family.TType;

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
  private final Operand<TInt32> steps;
  private final TimeLoop loop;
  private final PreviousState previousState;
  private final List<Operand<TFloat32>> last; // h_T and c_T

  // tensors of the loop's body, [H, B] each:
  private final Operand<TFloating> dropped; // h_{t-1} as PreviousState leaves it
  private final Operand<TFloat32> before; // c_{t-1}
  private final Operand<TFloat32> input;
  private final Operand<TFloat32> forget;
  private final Operand<TFloat32> output;
  private final Operand<TFloat32> candidate; // tanh(u)
  private final Operand<TFloat32> squashed; // tanh(c_t)
  private final Operand<TFloat32> hidden; // h_t

  /** The parameters are those of a {@code ForwardPass}. */
  LstmPass(
      Recurrence cell, TextInput text, Operand<TFloat32> projection, PreviousState previousState) {
    this.cell = cell;
    this.steps = text.steps();
    this.loop = TimeLoop.forward(cell.scope(), steps);
    this.previousState = previousState;
    List<Operand<TFloat32>> first =
        MatrixAxis.rows(cell.scope().tf()).split(cell.transpose(text.carry()), 2);
    LoopVariable<TFloat32> h = loop.variable(first.get(0));
    LoopVariable<TFloat32> c = loop.variable(first.get(1));

    Ops tf = loop.tf();
    this.dropped = loop.factor(previousState.apply(loop, h.value()));
    this.before = c.value();
    Operand<TFloat32> z =
        tf.math.add(
            loop.current(cell.transposeSteps(projection)),
            cell.matrices().get(0).forward(loop, dropped));
    List<Operand<TFloat32>> parts = MatrixAxis.rows(tf).split(z, 4);
    this.input = tf.math.sigmoid(parts.get(0));
    this.forget = tf.math.sigmoid(parts.get(1));
    this.candidate = tf.math.tanh(parts.get(2));
    this.output = tf.math.sigmoid(parts.get(3));
    Operand<TFloat32> memory =
        tf.math.add(tf.math.mul(forget, before), tf.math.mul(input, candidate));
    this.squashed = tf.math.tanh(memory);
    this.hidden = tf.math.mul(output, squashed);
    this.last = List.of(h.update(hidden), c.update(memory));
  }

  @Override
  public Operand<TFloat32> states() {
    return cell.transposeSteps(all(loop, hidden));
  }

  @Override
  public Operand<TFloat32> last() {
    return MatrixAxis.rows(cell.scope().tf()).join(last);
  }

  @Override
  public BackwardPass.Gradients gradients(Operand<TFloat32> dStates) {
    Ops outer = cell.scope().tf();
    TimeLoop back = TimeLoop.backward(cell.scope(), steps);
    Tape tape =
        new Tape(outer, loop, back, List.of(before, input, forget, output, candidate, squashed));
    LoopVariable<TFloat32> dhNext = back.variable(outer.zerosLike(last.get(0)));
    LoopVariable<TFloat32> dcNext = back.variable(outer.zerosLike(last.get(1)));

    Ops tf = back.tf();
    Operand<TFloat32> i = tape.replay(input);
    Operand<TFloat32> f = tape.replay(forget);
    Operand<TFloat32> o = tape.replay(output);
    Operand<TFloat32> u = tape.replay(candidate);
    Operand<TFloat32> s = tape.replay(squashed);
    Operand<TFloat32> dh = tf.math.add(dhNext.value(), back.current(cell.transposeSteps(dStates)));
    Operand<TFloat32> dc =
        tf.math.add(
            dcNext.value(), Activations.gradient(tf, Activation.TANH, s, tf.math.mul(dh, o)));
    Operand<TFloating> dz =
        back.factor(
            MatrixAxis.rows(tf)
                .join(
                    List.of(
                        Activations.gradient(tf, Activation.SIGMOID, i, tf.math.mul(dc, u)),
                        Activations.gradient(
                            tf, Activation.SIGMOID, f, tf.math.mul(dc, tape.replay(before))),
                        Activations.gradient(tf, Activation.TANH, u, tf.math.mul(dc, i)),
                        Activations.gradient(tf, Activation.SIGMOID, o, tf.math.mul(dh, s)))));
    Operand<TFloat32> dRead = cell.matrices().get(0).backward(back, dz);
    var unusedH = dhNext.update(previousState.apply(back, dRead));
    var unusedC = dcNext.update(tf.math.mul(dc, f));

    Operand<TFloating> dProjection = cell.tokenRows(all(back, dz), 4 * cell.hidden());
    Operand<TFloating> read = all(loop, dropped);
    Operand<TFloating> parents = cell.tokenColumns(read, cell.hidden());
    return new BackwardPass.Gradients(
        List.of(Factors.product(outer, parents, dProjection)),
        dProjection,
        previousState.gradients(outer, read, back, dRead),
        Map.of());
  }

  private <T extends TType> Operand<T> all(TimeLoop in, Operand<T> matrix) {
    return in.collect(List.of(matrix)).get(cell.scope().tf(), 0);
  }
}
