package org.actornas.languagemodel.cell;

import java.util.List;
import java.util.function.Supplier;
import org.actornas.languagemodel.ops.Factors;
import org.actornas.languagemodel.scan.TimeStep;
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
  public Operand<TFloat32> apply(TimeStep loop, Operand<TFloat32> state) {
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
   * @param dRead gives its gradient, [T, H, B]
   */
  public List<StateFactor.Gradients> gradients(
      Ops tf, Operand<TFloating> read, Supplier<Operand<TFloat32>> dRead) {
    if (factors.isEmpty()) {
      return List.of();
    }
    Operand<TFloat32> wide = Factors.widen(tf, read);
    Operand<TFloat32> byStep = dRead.get();
    return factors.stream().map(factor -> factor.gradients(wide, byStep)).toList();
  }
}
