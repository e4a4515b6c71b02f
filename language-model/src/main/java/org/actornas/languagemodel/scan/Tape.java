package org.actornas.languagemodel.scan;

import java.util.Collections;
import java.util.List;
import org.actornas.languagemodel.scan.TimeLoop.LoopVariable;
import org.tensorflow.Operand;
import org.tensorflow.Operation;
import org.tensorflow.Output;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.proto.DataType;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.family.TType;

/**
 * Carries tensors from each time step of the forward loop to the same time step of the backward
 * loop.
 *
 * <p>The tape is a list with one tuple per time step. TensorFlow calls such a tuple an optional. A
 * tuple refers to its tensors, so recording copies nothing. The number of operations does not
 * depend on the number of tensors.
 *
 * <p>The Java API has no class for the tuples' type, {@code DT_VARIANT}. Operations that name this
 * type are therefore built by hand.
 */
public final class Tape implements Scan.Replay {
  private final List<Output<TFloat32>> recorded;
  private final Operation replayed; // has one output for each recorded tensor

  /**
   * @param tf the builder for operations outside the loops
   * @param tensors tensors of the forward loop's body
   */
  public Tape(Ops tf, TimeLoop forward, TimeLoop backward, List<Operand<TFloat32>> tensors) {
    this.recorded = tensors.stream().map(Operand::asOutput).toList();
    Operand<TInt32> any = tf.constant(-1); // any shape, and any number of elements
    Operation empty = listOperation(tf, "EmptyTensorList", any, any);

    LoopVariable<TType> written = forward.variable(empty.output(0));
    Operand<TType> tuple = forward.tf().data.optionalFromValue(List.copyOf(tensors));
    Operand<TType> full = written.update(forward.tf().tensorListPushBack(written.value(), tuple));

    LoopVariable<TType> unread = backward.variable(full);
    Operation popped =
        listOperation(backward.tf(), "TensorListPopBack", unread.value(), backward.invariant(any));
    var _ = unread.update(popped.output(0));
    this.replayed =
        backward
            .tf()
            .data
            .optionalGetValue(
                popped.output(1),
                Collections.nCopies(tensors.size(), TFloat32.class),
                Collections.nCopies(tensors.size(), Shape.unknown()))
            .op();
  }

  private static Operation listOperation(Ops tf, String type, Operand<?> first, Operand<?> second) {
    return tf.scope()
        .opBuilder(type, type)
        .addInput(first.asOutput())
        .addInput(second.asOutput())
        .setAttr("element_dtype", DataType.DT_VARIANT)
        .build();
  }

  @Override
  public <T extends TType> Operand<T> of(Operand<T> tensor) {
    int index = recorded.indexOf(tensor.asOutput());
    if (index < 0) {
      throw new IllegalArgumentException(
          tensor + " is not on the tape. Pass it to the constructor.");
    }
    return replayed.output(index);
  }
}
