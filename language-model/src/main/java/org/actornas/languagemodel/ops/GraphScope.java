package org.actornas.languagemodel.ops;

import java.util.List;
import org.actornas.tensorflow.Computation;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.Precision;
import org.actornas.tensorflow.SessionSettings;
import org.tensorflow.Graph;
import org.tensorflow.Operand;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.family.TFloating;

/**
 * The graph and the device for a part of the model.
 *
 * @param tf the builder that adds operations to the graph and places them on the device
 * @param isCpu whether the graph is known to run on a CPU
 * @param shards the largest number of shards into which a model divides a minibatch
 * @param precision the precision of the {@link Factors} of matrix products
 * @param isCompiled whether XLA compiles the operations
 */
public record GraphScope(
    Graph graph, Ops tf, boolean isCpu, int shards, Precision precision, boolean isCompiled) {
  /** Each shard needs a copy of the graph and memory for its gradients. */
  private static final int MAX_SHARDS = 4;

  /** A CPU that compiles gets the graph of a GPU. */
  public static GraphScope of(Graph graph, SessionSettings session) {
    Device device = session.device();
    boolean isCpu = !device.isGpu() && !session.compiles();
    int shards = isCpu ? Math.min(session.interOpThreads(), MAX_SHARDS) : 1;
    return new GraphScope(
        graph, device.operations(graph), isCpu, shards, session.precision(), session.compiles());
  }

  /** Returns a scope for a graph that another program runs, on a device of its choice. */
  public static GraphScope portable(Graph graph) {
    return new GraphScope(graph, Ops.create(graph), false, 1, Precision.FLOAT32, false);
  }

  /** Converts a tensor outside the time loops to a factor of matrix products. */
  public Operand<TFloating> factor(Operand<TFloat32> tensor) {
    return Factors.of(tf, precision, tensor);
  }

  /** The most shards for a model. Batch normalization needs all streams together. */
  public int shardsFor(Normalization normalization) {
    return normalization == Normalization.BATCH ? 1 : shards;
  }

  /** Returns a scope that prefixes operation names with {@code name}. */
  public GraphScope named(String name) {
    return new GraphScope(graph, tf.withSubScope(name), isCpu, shards, precision, isCompiled);
  }

  /** Returns a scope whose operations TensorFlow runs one by one. */
  public GraphScope uncompiled() {
    return new GraphScope(graph, tf, isCpu, shards, precision, false);
  }

  /** Adds a computation of this scope's operations. */
  public Computation computation(List<? extends Operand<?>> results, List<? extends Op> updates) {
    return Computation.of(tf, isCompiled, results, updates);
  }
}
