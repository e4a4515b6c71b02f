package org.actornas.tensorflow;

import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.op.core.VarHandleOp;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.family.TType;

/**
 * A TensorFlow variable with its read and write operations. It must be written before the first
 * read.
 *
 * @param handle the resource handle
 * @param value the operation that reads the weights
 * @param input the placeholder for new weights
 * @param assignment the operation that stores the new weights
 */
public record Variable(
    String name,
    Operand<? extends TType> handle,
    Shape shape,
    Operand<TFloat32> value,
    Operand<TFloat32> input,
    Op assignment) {

  /**
   * Adds a variable to a graph.
   *
   * @param name a name that no other variable of the graph has
   */
  public static Variable create(Ops tf, String name, Shape shape) {
    // variables with the same shared name would alias each other
    VarHandleOp handle = tf.varHandleOp(TFloat32.class, shape, VarHandleOp.sharedName(name));
    Placeholder<TFloat32> input = tf.placeholder(TFloat32.class, Placeholder.shape(shape));
    return new Variable(
        name,
        handle,
        shape,
        tf.readVariableOp(handle, TFloat32.class),
        input,
        tf.assignVariableOp(handle, input));
  }

  /** The weights, row-major. */
  public float[] read(Feeds run) {
    try (Result result = run.fetch(value).run()) {
      return Feeds.array(result, 0);
    }
  }

  /** Replaces the weights with {@code values}, given in row-major order. */
  public void write(Feeds run, float[] values) {
    run.array(input, shape, values).target(assignment).run().close();
  }
}
