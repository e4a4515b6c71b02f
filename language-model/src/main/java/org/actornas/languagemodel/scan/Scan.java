package org.actornas.languagemodel.scan;

import java.util.List;
import org.actornas.languagemodel.ops.GraphScope;
import org.tensorflow.Operand;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.family.TType;

/**
 * Applies a step function to all time steps. The function builds the equations of one time step
 * from the state that the step before has left.
 *
 * @param <S> the tensors that the function returns
 */
public sealed interface Scan<S extends Scan.Step> permits FrameScan, CompiledScan {
  /** The tensors of one time step. */
  interface Step {
    /** The state for the following step. */
    List<Operand<TFloat32>> next();

    /**
     * All matrices that may be collected or replayed. The matrices of a group have one type and one
     * number of columns. A compiled loop stores a whole group if any of them is needed.
     */
    List<List<? extends Operand<?>>> kept();
  }

  /** The step function of a forward pass. */
  @FunctionalInterface
  interface Forward<S> {
    S step(TimeStep loop, List<Operand<TFloat32>> state);
  }

  /** Gives the value that a tensor of the forward pass had in the same time step. */
  interface Replay {
    <T extends TType> Operand<T> of(Operand<T> tensor);
  }

  /** The step function of a backward pass. */
  @FunctionalInterface
  interface Backward<G> {
    G step(TimeStep loop, List<Operand<TFloat32>> state, Replay replay);
  }

  /** Scans from time step 0 to T-1. The scalar {@code steps} is T. */
  static <S extends Step> Scan<S> forward(
      GraphScope scope,
      Operand<TInt32> steps,
      List<Operand<TFloat32>> initial,
      Forward<S> function) {
    return scope.isCompiled()
        ? new CompiledScan<>(scope.named("forward"), steps, false, initial, function::step)
        : new FrameScan<>(scope, steps, TimeLoop.forward(scope, steps), initial, function);
  }

  /**
   * Scans from time step T-1 down to 0.
   *
   * @param replayed the tensors of this scan's step that the function reads
   */
  <G extends Step> Scan<G> backward(
      List<Operand<TFloat32>> initial, List<Operand<TFloat32>> replayed, Backward<G> function);

  /** The tensors of the loop's body. */
  S step();

  /** The state after the last step. */
  List<Operand<TFloat32>> last();

  /** Records the values that some matrices of the {@link #step} have in all time steps. */
  <T extends TType> Sequences<T> collect(List<Operand<T>> matrices);

  /** Records the values of one matrix, [T, rows, columns]. */
  <T extends TType> Operand<T> all(Operand<T> matrix);
}
