package org.actornas.languagemodel.ops;

import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.family.TType;

/**
 * A list of matrices inside a graph. Elements are references, so setting or getting an element
 * copies nothing.
 *
 * @param handle the handle of the underlying TensorFlow list
 * @param elementShape the numbers of rows and columns of each matrix; -1 if unknown. If the shape
 *     is known, an element that was never set is a matrix of zeros
 */
public record TensorList(Operand<TType> handle, Operand<TInt32> elementShape) {

  /** Creates a list of {@code size} unset matrices. */
  public static TensorList reserve(Ops tf, Operand<TInt32> elementShape, Operand<TInt32> size) {
    return new TensorList(tf.tensorListReserve(elementShape, size, TFloat32.class), elementShape);
  }

  /** Creates an empty list, to which a loop can append matrices of any shape. */
  public static TensorList empty(Ops tf, Class<? extends TType> type) {
    Operand<TInt32> anyShape = tf.array(-1, -1);
    Operand<TInt32> unlimited = tf.constant(-1);
    return new TensorList(tf.emptyTensorList(anyShape, unlimited, type), anyShape);
  }

  /** Splits a tensor along its first axis. */
  public static TensorList of(Ops tf, Operand<TFloat32> tensor) {
    Operand<TInt32> anyShape = tf.constant(-1);
    return new TensorList(tf.tensorListFromTensor(tensor, anyShape), anyShape);
  }

  /** Returns a copy of this list with {@code element} at {@code index}. */
  public TensorList with(Ops tf, Operand<TInt32> index, Operand<TFloat32> element) {
    return new TensorList(tf.tensorListSetItem(handle, index, element), elementShape);
  }

  /** Returns a copy of this list with {@code element} appended. */
  public TensorList plus(Ops tf, Operand<?> element) {
    return new TensorList(tf.tensorListPushBack(handle, element), elementShape);
  }

  public Operand<TFloat32> get(Ops tf, Operand<TInt32> index) {
    return tf.tensorListGetItem(handle, index, elementShape, TFloat32.class);
  }

  /** Stacks the elements at {@code indices} into a tensor of shape [indices, rows, columns]. */
  public <T extends TType> Operand<T> gather(Ops tf, Operand<TInt32> indices, Class<T> type) {
    return tf.tensorListGather(handle, indices, elementShape, type);
  }
}
