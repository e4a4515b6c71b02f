package org.actornas.protocol.cluster;

import java.util.List;

/**
 * A node that offers devices.
 *
 * @param name the node's display name
 * @param address the address of the node in the cluster, {@code host:port}
 * @param devices the device of each worker, {@code cpu} or {@code gpu:N}
 * @param allowsPrograms whether the node runs users' programs
 * @param gpuBytesPerWorker the least GPU memory that a worker has; 0 if none is known
 */
public record NodeDescription(
    String name,
    String address,
    List<String> devices,
    boolean allowsPrograms,
    long gpuBytesPerWorker) {
  public NodeDescription {
    devices = List.copyOf(devices);
  }
}
