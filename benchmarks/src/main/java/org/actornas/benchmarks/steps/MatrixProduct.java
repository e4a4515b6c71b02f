package org.actornas.benchmarks.steps;

import java.util.List;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.Session;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.linalg.MatMul;
import org.tensorflow.types.TFloat32;

/**
 * Multiplies two large square matrices of float32 with TensorFlow. The measured FLOP rate is an
 * upper bound for any model on this machine. Owns native memory, so callers must close it.
 */
final class MatrixProduct implements AutoCloseable {
  private static final int ROWS = 2_048;

  /** The number of floating-point operations in one multiplication. */
  static final double FLOPS = 2.0 * ROWS * ROWS * ROWS;

  private final Graph graph = new Graph();
  private final Session session;
  private final MatMul<TFloat32> product;

  MatrixProduct(SessionSettings settings) {
    Ops tf = Ops.create(graph);
    Shape shape = Shape.of(ROWS, ROWS);
    Variable left = Variable.create(tf, "left", shape);
    Variable right = Variable.create(tf, "right", shape);
    product = tf.linalg.matMul(left.value(), right.value());
    session = settings.open(graph);
    for (Variable variable : List.of(left, right)) {
      Operand<TFloat32> random = tf.random.randomUniform(tf.constant(shape), TFloat32.class);
      session.runner().addTarget(tf.assignVariableOp(variable.handle(), random)).run().close();
    }
  }

  /** Multiplies once. The result stays in TensorFlow. */
  void run() {
    session.runner().addTarget(product).run().close();
  }

  @Override
  public void close() {
    session.close();
    graph.close();
  }
}
