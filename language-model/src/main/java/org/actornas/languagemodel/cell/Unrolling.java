package org.actornas.languagemodel.cell;

import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;

/** A recurrence that is applied to all time steps of a text. */
public interface Unrolling {

  /** Records the hidden states h_1 to h_T, [T, B, H]. */
  Operand<TFloat32> states();

  /** Returns the state after the last time step, with one column per stream. */
  Operand<TFloat32> last();

  /**
   * Backpropagates through time.
   *
   * @param dStates the gradients of h_1 to h_T, [T, B, H]
   */
  BackwardPass.Gradients gradients(Operand<TFloat32> dStates);
}
