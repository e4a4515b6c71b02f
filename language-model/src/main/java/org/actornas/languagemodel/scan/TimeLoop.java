package org.actornas.languagemodel.scan;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.languagemodel.ops.TensorList;
import org.actornas.tensorflow.BackEdges;
import org.jspecify.annotations.Nullable;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Enter;
import org.tensorflow.op.core.Merge;
import org.tensorflow.op.core.SwitchCond;
import org.tensorflow.types.TBool;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.family.TType;

/**
 * A loop over the time steps in a graph. It consists of the control flow operations of Yu et al.,
 * "Dynamic Control Flow in Large-Scale Machine Learning" (2018), section 4.
 *
 * <p>The operations that {@link #tf} builds form the loop's body. Tensors enter the body only
 * through {@link #invariant}, {@link #current} and {@link #variable}. They leave it only through
 * {@link #collect} and {@link LoopVariable#update}.
 */
public final class TimeLoop implements TimeStep {
  /** Each time step needs the result of the one before, so overlapping them gains nothing. */
  private static final Enter.Options ONE_AT_A_TIME = Enter.parallelIterations(1L);

  private static final String SINGLE_STEP = "single_step";

  private final GraphScope scope;
  private final String frame;
  private final Operand<TInt32> steps;
  private final boolean backward;
  private final boolean isSingle;
  private final Map<Output<?>, Operand<?>> invariants = new HashMap<>();
  private final @Nullable Operand<TBool> running; // null for a single step
  private final Ops body;
  private final Operand<TInt32> time;

  /**
   * Returns T = 1 as a constant. With it, a loop is only its body, which saves the control flow.
   */
  public static Operand<TInt32> singleStep(Ops tf) {
    return tf.withName(SINGLE_STEP).constant(1);
  }

  /** Creates a loop from time step 0 to T-1. The scalar {@code steps} is T. */
  public static TimeLoop forward(GraphScope scope, Operand<TInt32> steps) {
    return new TimeLoop(scope.named("forward"), steps, false);
  }

  /** Creates a loop from time step T-1 down to 0. The scalar {@code steps} is T. */
  public static TimeLoop backward(GraphScope scope, Operand<TInt32> steps) {
    return new TimeLoop(scope.named("backward"), steps, true);
  }

  private TimeLoop(GraphScope scope, Operand<TInt32> steps, boolean backward) {
    Ops tf = scope.tf();
    this.scope = scope;
    this.frame = tf.scope().makeOpName("frame"); // unique in the graph
    this.steps = steps;
    this.backward = backward;
    Operand<TInt32> zero = tf.constant(0);
    this.isSingle = steps.op().name().endsWith(SINGLE_STEP);
    if (isSingle) {
      this.running = null;
      this.time = zero;
      this.body = tf;
      return;
    }
    Operand<TInt32> stride = tf.constant(backward ? -1 : 1);
    Merge<TInt32> counter = enter(backward ? tf.math.add(steps, stride) : zero);
    this.running =
        tf.loopCond(
            backward
                ? tf.math.greaterEqual(counter.output(), invariant(zero))
                : tf.math.less(counter.output(), invariant(steps)));
    LoopVariable<TInt32> step = looping(counter);
    this.time = step.value();
    // This dependency puts operations without inputs into the loop, and stops them at its end.
    this.body = tf.withControlDependencies(tf.identity(time));
    var _ = step.update(body.math.add(time, invariant(stride)));
  }

  @Override
  public GraphScope scope() {
    return scope;
  }

  @Override
  public Ops tf() {
    return body;
  }

  @Override
  @SuppressWarnings("unchecked") // a tensor keeps its type in the loop
  public <T extends TType> Operand<T> invariant(Operand<T> tensor) {
    if (isSingle) {
      return tensor;
    }
    return (Operand<T>)
        invariants.computeIfAbsent(
            tensor.asOutput(),
            outer -> scope.tf().enter(outer, frame, ONE_AT_A_TIME, Enter.isConstant(true)));
  }

  @Override
  public Operand<TFloat32> current(Operand<TFloat32> sequence) {
    // A list reads its index on the host. Gather would upload it to a GPU in each iteration.
    TensorList slices = TensorList.of(scope.tf(), sequence);
    return new TensorList(invariant(slices.handle()), invariant(slices.elementShape()))
        .get(body, time);
  }

  /** Adds a loop variable. The caller must {@linkplain LoopVariable#update update} it once. */
  public <T extends TType> LoopVariable<T> variable(Operand<T> initial) {
    return isSingle ? new LoopVariable<>(initial, next -> next) : looping(enter(initial));
  }

  private <T extends TType> LoopVariable<T> looping(Merge<T> merge) {
    SwitchCond<T> branches = scope.tf().switchCond(merge.output(), Objects.requireNonNull(running));
    return new LoopVariable<>(
        branches.outputTrue(),
        next -> {
          BackEdges.connect(scope.graph(), body.nextIteration(next), merge);
          return scope.tf().exit(branches.outputFalse());
        });
  }

  private <T extends TType> Merge<T> enter(Operand<T> initial) {
    Operand<T> entered = scope.tf().enter(initial, frame, ONE_AT_A_TIME);
    return scope.tf().merge(List.of(entered, entered)); // the update replaces the second input
  }

  /** Records the values that matrices of the body have in all time steps. */
  public <T extends TType> Sequences<T> collect(List<Operand<T>> matrices) {
    Class<T> type = matrices.get(0).type();
    Ops tf = scope.tf();
    // All matrices share one list, because each loop variable adds operations to each iteration.
    TensorList empty = TensorList.empty(tf, type);
    LoopVariable<TType> variable = variable(empty.handle());
    TensorList list = new TensorList(variable.value(), empty.elementShape());
    for (Operand<T> matrix : matrices) {
      list = list.plus(body, matrix);
    }
    TensorList all = new TensorList(variable.update(list.handle()), empty.elementShape());
    Operand<TInt32> count = tf.constant(matrices.size());
    Operand<TInt32> ascending = tf.range(tf.constant(0), tf.math.mul(steps, count), count);
    return new Listed<>(all, type, backward ? tf.reverse(ascending, tf.array(0)) : ascending);
  }

  /**
   * @param starts the index in the list of each time step's first matrix, [T]
   */
  private record Listed<T extends TType>(TensorList list, Class<T> type, Operand<TInt32> starts)
      implements Sequences<T> {
    @Override
    public Op end() {
      return list.handle();
    }

    @Override
    public Operand<T> get(Ops tf, int matrix) {
      return list.gather(tf, tf.math.add(starts, tf.constant(matrix)), type);
    }
  }

  /**
   * A tensor that each iteration passes to the next one.
   *
   * @param value that at the start of an iteration
   */
  public record LoopVariable<T extends TType>(Operand<T> value, UnaryOperator<Operand<T>> passing) {
    /** Sets the value for the next iteration, and returns the value after the loop. */
    public Operand<T> update(Operand<T> next) {
      return passing.apply(next);
    }
  }
}
