package org.actornas.languagemodel.scan;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.actornas.languagemodel.ops.GraphScope;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Squeeze;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.family.TType;

/**
 * The body of a {@link CompiledScan}. It is built in the graph as the loop's first time step, and
 * then cut out as a function. Each tensor enters it through an identity, at which the cut is made.
 */
final class FunctionBody implements TimeStep {
  private final GraphScope scope;
  private final Ops tf;
  private final Operand<TInt32> turn; // counts from 0, also in a backward loop
  private final Operand<TInt32> time;
  private final Map<Output<?>, Operand<?>> invariants = new LinkedHashMap<>();

  FunctionBody(GraphScope scope, Operand<TInt32> steps, boolean isBackward) {
    this.scope = scope;
    this.tf = scope.tf().withSubScope("body");
    this.turn = tf.identity(tf.constant(0));
    this.time =
        isBackward ? tf.math.sub(tf.math.sub(invariant(steps), tf.constant(1)), turn) : turn;
  }

  @Override
  public Ops tf() {
    return tf;
  }

  @Override
  public GraphScope scope() {
    return scope;
  }

  @Override
  @SuppressWarnings("unchecked") // a tensor keeps its type in the loop
  public <T extends TType> Operand<T> invariant(Operand<T> tensor) {
    return (Operand<T>) invariants.computeIfAbsent(tensor.asOutput(), tf::identity);
  }

  @Override
  public Operand<TFloat32> current(Operand<TFloat32> sequence) {
    return slice(sequence);
  }

  /**
   * Returns the current time step's matrix of a tensor from outside the loop, [T, rows, columns].
   */
  <T extends TType> Operand<T> slice(Operand<T> sequence) {
    Operand<T> all = invariant(sequence);
    Operand<TInt32> size =
        tf.math.maximum(tf.math.mul(tf.shape(all), tf.array(0, 1, 1)), tf.constant(1));
    return tf.squeeze(tf.slice(all, place(), size), Squeeze.axis(List.of(0L)));
  }

  /** Returns a tensor, [T, rows, columns], with a matrix in the place of the current time step. */
  <T extends TType> Operand<T> written(Operand<T> sequence, Operand<T> matrix) {
    return tf.scope()
        .opBuilder("XlaDynamicUpdateSlice", "write")
        .addInput(sequence.asOutput())
        .addInput(tf.expandDims(matrix, tf.constant(0)).asOutput())
        .addInput(place().asOutput())
        .build()
        .output(0);
  }

  private Operand<TInt32> place() {
    return tf.stack(List.of(time, tf.constant(0), tf.constant(0)));
  }

  Operand<TInt32> turn() {
    return turn;
  }

  /** The tensors that the body reads from outside, as it sees them. */
  List<Operand<?>> invariants() {
    return List.copyOf(invariants.values());
  }
}
