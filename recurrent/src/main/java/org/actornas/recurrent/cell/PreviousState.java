package org.actornas.recurrent.cell;

import java.util.List;
import java.util.Optional;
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
record PreviousState(@Nullable Operand<TFloat32> mask, Optional<InputGate> gate) {
  /** Applies dropout and the gate to the state, or to its gradient, in the body of a loop. */
  Operand<TFloat32> apply(TimeLoop loop, Operand<TFloat32> state) {
    Operand<TFloat32> kept = loop.masked(state, mask);
    return gate.map(part -> part.apply(loop, kept)).orElse(kept);
  }

  /**
   * Returns the gradients of the gate, if there is one.
   *
   * @param tf the builder for operations outside the loops
   * @param read what the recurrent matrix has read, [T, H, B]
   * @param dRead its gradient, as a tensor of the backward loop's body
   */
  Optional<InputGate.Gradients> gradients(
      Ops tf, Operand<TFloating> read, TimeLoop backward, Operand<TFloat32> dRead) {
    return gate.map(
        part ->
            part.gradients(Factors.widen(tf, read), backward.collect(List.of(dRead)).get(tf, 0)));
  }
}
