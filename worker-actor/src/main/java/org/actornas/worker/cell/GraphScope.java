package org.actornas.worker.cell;

import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.SessionSettings;
import org.tensorflow.DeviceSpec;
import org.tensorflow.Graph;
import org.tensorflow.op.Ops;

/**
 * The graph and the device for a part of the model.
 *
 * @param tf the builder that adds operations to the graph and places them on the device
 * @param cpuThreads how many operations the CPU can run at once; 0 if the device is a GPU or
 *     unknown
 */
public record GraphScope(Graph graph, Ops tf, int cpuThreads) {
  /** Each shard needs a copy of the graph and memory for its gradients. */
  private static final int MAX_SHARDS = 4;

  public static GraphScope of(Graph graph, SessionSettings session) {
    Device device = session.device();
    DeviceSpec spec =
        DeviceSpec.newBuilder()
            .deviceType(device.isGpu() ? DeviceSpec.DeviceType.GPU : DeviceSpec.DeviceType.CPU)
            .deviceIndex(device.isGpu() ? device.index() : 0)
            .build();
    return new GraphScope(
        graph, Ops.create(graph).withDevice(spec), device.isGpu() ? 0 : session.interOpThreads());
  }

  /** Returns a scope for a graph that another program runs, on a device of its choice. */
  public static GraphScope portable(Graph graph) {
    return new GraphScope(graph, Ops.create(graph), 0);
  }

  /** Returns the number of {@linkplain Shard shards} into which a model divides a minibatch. */
  int shards() {
    return isCpu() ? Math.min(cpuThreads, MAX_SHARDS) : 1;
  }

  /** Whether the graph is known to run on a CPU. */
  boolean isCpu() {
    return cpuThreads > 0;
  }

  /** Returns a scope that prefixes operation names with {@code name}. */
  public GraphScope named(String name) {
    return new GraphScope(graph, tf.withSubScope(name), cpuThreads);
  }
}
