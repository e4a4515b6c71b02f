package org.actornas.languagemodel.cell;

import java.util.List;
import org.actornas.languagemodel.ops.Factors;
import org.jspecify.annotations.Nullable;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.family.TFloating;

/**
 * What happens to h_{t-1} before the recurrent matrix reads it.
 *
 * @param mask the dropout mask, [H, B]
 */
public record PreviousState(@Nullable Operand<TFloat32> mask, List<StateFactor> factors) {
  /** Applies dropout and the factors to the state, or to its gradient, in the body of a loop. */
  public Operand<TFloat32> apply(TimeLoop loop, Operand<TFloat32> state) {
    Operand<TFloat32> read = loop.masked(state, mask);
    for (StateFactor factor : factors) {
      read = factor.apply(loop, read);
    }
    return read;
  }

  /**
   * Returns the gradients of the factors.
   *
   * @param tf the builder for operations outside the loops
   * @param read what the recurrent matrix has read, [T, H, B]
   * @param dRead its gradient, as a tensor of the backward loop's body
   */
  public List<StateFactor.Gradients> gradients(
      Ops tf, Operand<TFloating> read, TimeLoop backward, Operand<TFloat32> dRead) {
    if (factors.isEmpty()) {
      return List.of();
    }
    Operand<TFloat32> wide = Factors.widen(tf, read);
    Operand<TFloat32> byStep = backward.collect(List.of(dRead)).get(tf, 0);
    return factors.stream().map(factor -> factor.gradients(wide, byStep)).toList();
  }
}
