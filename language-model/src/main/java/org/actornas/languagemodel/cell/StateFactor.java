package org.actornas.languagemodel.cell;

import java.util.Map;
import org.actornas.languagemodel.scan.TimeStep;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;

/**
 * A layer that multiplies each value of h_{t-1} by a factor, before the recurrent matrix reads it.
 */
public interface StateFactor {
  /**
   * The gradients of a factor.
   *
   * @param words the gradient of x, [T*B, E]
   */
  record Gradients(Operand<TFloat32> words, Map<String, Operand<TFloat32>> weights) {}

  /** Multiplies the state or its gradient by the factors of step t, in the body of a loop. */
  Operand<TFloat32> apply(TimeStep loop, Operand<TFloat32> state);

  /**
   * Backpropagates through the factors of all steps.
   *
   * @param read the state after all factors, [T, H, B]
   * @param dRead its gradient, [T, H, B]
   */
  Gradients gradients(Operand<TFloat32> read, Operand<TFloat32> dRead);
}
