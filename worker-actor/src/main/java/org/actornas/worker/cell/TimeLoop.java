package org.actornas.worker.cell;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.tensorflow.Operand;
import org.tensorflow.Output;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.TensorListPopBack;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.family.TType;

/**
 * A loop over the time steps 0 to T-1 in a graph. Its body is a separate graph that can only use
 * the tensors passed to the {@code in} methods. If the body assigns a new value to a tensor, that
 * tensor becomes a loop variable. All other tensors stay constant.
 */
final class TimeLoop {
  private final GraphScope scope;
  private final Operand<TInt32> counter;
  private final Operand<TInt32> steps;
  private final List<Output<?>> inputs = new ArrayList<>();
  private final Map<Output<?>, Integer> places = new HashMap<>();
  private Output<?>[] results = {};

  /**
   * @param steps the number of time steps T, a scalar
   */
  TimeLoop(GraphScope scope, Operand<TInt32> steps) {
    this.scope = scope;
    this.counter = scope.tf().constant(0);
    this.steps = steps;
    in(counter, steps);
  }

  /** Passes tensors to the loop. */
  void in(Operand<?>... tensors) {
    for (Operand<?> tensor : tensors) {
      if (places.putIfAbsent(tensor.asOutput(), inputs.size()) == null) {
        inputs.add(tensor.asOutput());
      }
    }
  }

  /** Passes lists to the loop. */
  void in(TensorList... lists) {
    for (TensorList list : lists) {
      in(list.handle());
    }
  }

  /** Builds the loop. Pass in all tensors first. */
  void run(String name, Consumer<Step> body) {
    results =
        scope
            .graph()
            .whileLoop(
                inputs.toArray(new Output<?>[0]),
                (condition, in, out) ->
                    out[0] =
                        Ops.create(condition)
                            .math
                            .less(
                                in[place(counter)].expect(TInt32.class),
                                in[place(steps)].expect(TInt32.class))
                            .asOutput(),
                (graph, in, out) -> {
                  System.arraycopy(in, 0, out, 0, in.length);
                  Step step = new Step(Ops.create(graph).withDevice(scope.device()), out);
                  body.accept(step);
                  step.set(counter, step.tf.math.add(step.index, step.tf.constant(1)));
                },
                // the names of loops must be unique in a graph
                scope.tf().scope().makeOpName(name));
  }

  private int place(Operand<?> tensor) {
    Integer place = places.get(tensor.asOutput());
    if (place == null) {
      throw new IllegalArgumentException(tensor + " was not handed in to the loop");
    }
    return place;
  }

  /** Returns the value of a tensor after the last step. */
  @SuppressWarnings("unchecked") // a tensor keeps its type in the loop
  <T extends TType> Operand<T> result(Operand<T> tensor) {
    return places.containsKey(tensor.asOutput()) ? (Operand<T>) results[place(tensor)] : tensor;
  }

  TensorList result(TensorList list) {
    return new TensorList(result(list.handle()), list.elementShape());
  }

  /** One iteration of the loop, as seen by the code that builds the body. */
  final class Step {
    private final Ops tf;
    private final Output<?>[] values;
    private final Operand<TInt32> index;
    private final Operand<TInt32> anyShape;

    private Step(Ops tf, Output<?>[] values) {
      this.tf = tf;
      this.values = values;
      this.index = get(counter);
      this.anyShape = TensorList.anyShape(tf);
    }

    /** Returns the builder that adds operations to the loop body. */
    Ops tf() {
      return tf;
    }

    /** The number of steps before this one, 0 to T-1. */
    Operand<TInt32> index() {
      return index;
    }

    /** Returns the current value of a tensor. */
    @SuppressWarnings("unchecked") // a tensor keeps its type in the loop
    <T extends TType> Operand<T> get(Operand<T> tensor) {
      return (Operand<T>) values[place(tensor)];
    }

    <T extends TType> void set(Operand<T> variable, Operand<T> value) {
      values[place(variable)] = value.asOutput();
    }

    /** Appends an element to a list. */
    void push(TensorList list, Operand<TFloat32> element) {
      set(list.handle(), tf.tensorListPushBack(get(list.handle()), element));
    }

    /** Removes and returns the last element of a list. */
    Operand<TFloat32> pop(TensorList list) {
      TensorListPopBack<TFloat32> popped =
          tf.tensorListPopBack(get(list.handle()), anyShape, TFloat32.class);
      values[place(list.handle())] = popped.outputHandle();
      return popped.tensor();
    }
  }
}
