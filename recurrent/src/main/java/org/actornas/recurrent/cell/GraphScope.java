package org.actornas.recurrent.cell;

import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.SessionSettings;
import org.tensorflow.DeviceSpec;
import org.tensorflow.Graph;
import org.tensorflow.op.Ops;

/**
 * The graph and the device for a part of the model.
 *
 * @param tf the builder that adds operations to the graph and places them on the device
 * @param isCpu whether the graph is known to run on a CPU
 * @param shards the largest number of {@linkplain Shard shards} into which a model divides a
 *     minibatch
 */
public record GraphScope(Graph graph, Ops tf, boolean isCpu, int shards) {
  /** Each shard needs a copy of the graph and memory for its gradients. */
  private static final int MAX_SHARDS = 4;

  public static GraphScope of(Graph graph, SessionSettings session) {
    Device device = session.device();
    DeviceSpec spec =
        DeviceSpec.newBuilder()
            .deviceType(device.isGpu() ? DeviceSpec.DeviceType.GPU : DeviceSpec.DeviceType.CPU)
            .deviceIndex(device.tensorFlowIndex())
            .build();
    int shards = device.isGpu() ? 1 : Math.min(session.interOpThreads(), MAX_SHARDS);
    return new GraphScope(graph, Ops.create(graph).withDevice(spec), !device.isGpu(), shards);
  }

  /** Returns a scope for a graph that another program runs, on a device of its choice. */
  public static GraphScope portable(Graph graph) {
    return new GraphScope(graph, Ops.create(graph), false, 1);
  }

  /** The most shards for a model. Batch normalization needs all streams together. */
  int shardsFor(WeightsShape shape) {
    return shape.normalization() == Normalization.BATCH ? 1 : shards;
  }

  /** Returns a scope that prefixes operation names with {@code name}. */
  public GraphScope named(String name) {
    return new GraphScope(graph, tf.withSubScope(name), isCpu, shards);
  }
}
