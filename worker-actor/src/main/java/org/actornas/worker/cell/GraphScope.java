package org.actornas.worker.cell;

import org.actornas.tensorflow.Device;
import org.tensorflow.DeviceSpec;
import org.tensorflow.Graph;
import org.tensorflow.op.Ops;

/**
 * The graph and the device for a part of the model.
 *
 * @param device the device on which new operations are placed
 * @param tf the builder that adds operations to the graph and places them on the device
 */
public record GraphScope(Graph graph, DeviceSpec device, Ops tf) {

  public static GraphScope of(Graph graph, Device device) {
    DeviceSpec spec =
        DeviceSpec.newBuilder()
            .deviceType(device.isGpu() ? DeviceSpec.DeviceType.GPU : DeviceSpec.DeviceType.CPU)
            .deviceIndex(device.isGpu() ? device.index() : 0)
            .build();
    return new GraphScope(graph, spec, Ops.create(graph).withDevice(spec));
  }

  /** Returns a scope that prefixes operation names with {@code name}. */
  public GraphScope named(String name) {
    return new GraphScope(graph, device, tf.withSubScope(name));
  }
}
