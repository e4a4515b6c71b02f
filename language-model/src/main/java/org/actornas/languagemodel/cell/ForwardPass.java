package org.actornas.languagemodel.cell;

import java.util.List;
import org.actornas.languagemodel.ops.MatrixAxis;
import org.actornas.languagemodel.scan.Scan;
import org.actornas.languagemodel.scan.Sequences;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.family.TFloating;

/** Computes the hidden states h_1 to h_T by scanning a {@link CellStep}. */
public final class ForwardPass implements Unrolling {
  private final Recurrence cell;
  private final PreviousState previousState;
  private final Scan<CellStep> scan;

  /**
   * @param text the minibatch, which provides the number of time steps T and the initial state h_0
   * @param projection the input projection {@code x_t W_x + b}, [T, B, C]
   * @param previousState applies only where the state is multiplied by the recurrent matrix
   */
  public ForwardPass(
      Recurrence cell, TextInput text, Operand<TFloat32> projection, PreviousState previousState) {
    this.cell = cell;
    this.previousState = previousState;
    Operand<TFloat32> inputs = cell.transposeSteps(projection);
    this.scan =
        Scan.forward(
            cell.scope(),
            text.steps(),
            MatrixAxis.rows(cell.scope().tf())
                .split(cell.transpose(text.carry()), cell.hasMemory() ? 2 : 1),
            (loop, carried) -> new CellStep(cell, loop, carried, inputs, previousState));
  }

  PreviousState previousState() {
    return previousState;
  }

  @Override
  public Operand<TFloat32> last() {
    return MatrixAxis.rows(cell.scope().tf()).join(scan.last());
  }

  @Override
  public BackwardPass.Gradients gradients(Operand<TFloat32> dStates) {
    return new BackwardPass(this, dStates).weightGradients();
  }

  @Override
  public Operand<TFloat32> states() {
    return cell.transposeSteps(scan.all(scan.step().state()));
  }

  /**
   * Records each group's input to its matrix product, [T, H, B]. For the first group, this is
   * h_{t-1} as {@link PreviousState} leaves it.
   */
  public Sequences<TFloating> parents() {
    return scan.collect(scan.step().parents());
  }

  /** Records the start of the highway of node 0, [T, H, B]. The pass must not be compiled. */
  public Sequences<TFloat32> highways() {
    return scan.collect(List.of(scan.step().highway()));
  }

  /** Records the values of nodes 0 to N-1, [T, H, B] each. The pass must not be compiled. */
  public Sequences<TFloat32> values() {
    return scan.collect(scan.step().values());
  }

  /** Returns the recurrence that this pass computes. */
  Recurrence cell() {
    return cell;
  }

  Scan<CellStep> scan() {
    return scan;
  }
}
