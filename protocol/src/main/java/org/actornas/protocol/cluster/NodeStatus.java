package org.actornas.protocol.cluster;

import java.util.List;
import java.util.Optional;

/**
 * One node of the cluster, as the host sees it.
 *
 * @param name the node's display name, or its address if it offers no devices
 * @param address the address of the node in the cluster, {@code host:port}
 * @param devices the device of each worker, {@code cpu} or {@code gpu:N}
 * @param roles {@code core}, {@code worker} or both
 * @param member the state of the node in the cluster: {@code up}, {@code leaving} and so on
 * @param reachable whether the failure detector receives the node's heartbeats
 * @param tokensPerSecond how many tokens its workers train and evaluate per second; 0 if it has no
 *     workers
 * @param run the search that its workers work on; empty if there is none
 * @param draining whether a user has drained the node
 * @param failure why the node can't work on its search; empty if it can
 * @param load the load of its workers; empty if no workers run or their load is not known yet
 * @param gpuBytesPerWorker the least GPU memory that a worker has; 0 if none is known
 */
public record NodeStatus(
    String name,
    String address,
    List<String> devices,
    List<String> roles,
    String member,
    boolean reachable,
    double tokensPerSecond,
    String run,
    boolean draining,
    String failure,
    Optional<NodeLoad> load,
    long gpuBytesPerWorker) {
  /** The tag that begins a failure if the controller has rejected the node's workers. */
  public static final String REJECTED = "refused: ";

  public NodeStatus {
    devices = List.copyOf(devices);
    roles = List.copyOf(roles);
  }
}
