package org.actornas.protocol.cluster;

import java.util.List;

/**
 * A node that offers devices.
 *
 * @param name the node's display name
 * @param address the address of the node in the cluster, {@code host:port}
 * @param devices the device of each worker, {@code cpu} or {@code gpu:N}
 * @param allowsPrograms whether the node runs users' programs
 */
public record NodeDescription(
    String name, String address, List<String> devices, boolean allowsPrograms) {
  public NodeDescription {
    devices = List.copyOf(devices);
  }
}
