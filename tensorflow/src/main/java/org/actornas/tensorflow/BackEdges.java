package org.actornas.tensorflow;

import static org.tensorflow.internal.c_api.global.tensorflow.TF_UpdateEdge;

import java.lang.reflect.Field;
import org.bytedeco.javacpp.PointerScope;
import org.tensorflow.Graph;
import org.tensorflow.GraphOperation;
import org.tensorflow.internal.c_api.TF_Graph;
import org.tensorflow.internal.c_api.TF_Input;
import org.tensorflow.internal.c_api.TF_Operation;
import org.tensorflow.internal.c_api.TF_Output;
import org.tensorflow.internal.c_api.TF_Status;
import org.tensorflow.op.Op;
import org.tensorflow.op.core.Merge;
import org.tensorflow.op.core.NextIteration;

/**
 * Closes the cycles of loops with TensorFlow's C API.
 *
 * <p>The Java API creates cycles only in {@link Graph#whileLoop}. That method makes each input of
 * the loop a loop variable, which costs three operations per iteration even if it never changes.
 */
public final class BackEdges {
  private BackEdges() {}

  /**
   * Replaces the second input of {@code merge} with {@code next}. No session may have run since
   * {@code merge} was added to the graph.
   */
  public static void connect(Graph graph, NextIteration<?> next, Merge<?> merge) {
    try (var _ = new PointerScope()) {
      TF_Status status = TF_Status.newStatus();
      TF_UpdateEdge(
          handle(graph),
          new TF_Output().oper(handle(next)).index(0),
          new TF_Input().oper(handle(merge)).index(1),
          status);
      status.throwExceptionIfNotOK();
    }
  }

  private static TF_Operation handle(Op operation) {
    return ((GraphOperation) operation.op()).getUnsafeNativeHandle();
  }

  /** Reads a private field, because {@link Graph} has no public method that returns its handle. */
  private static TF_Graph handle(Graph graph) {
    try {
      Field field = Graph.class.getDeclaredField("nativeHandle");
      field.setAccessible(true);
      return (TF_Graph) field.get(graph);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("This version of TensorFlow Java has no Graph.nativeHandle.", e);
    }
  }
}
