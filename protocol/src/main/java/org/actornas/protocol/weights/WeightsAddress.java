package org.actornas.protocol.weights;

/**
 * The address at which workers on other nodes reach a store of shared weights. Weights use
 * dedicated connections, separate from cluster messaging.
 *
 * @param host the name or address of the store's node
 * @param port the port on which the store's node listens for these workers
 * @param key the key that a worker must present when it connects. Only nodes that work on the
 *     search receive it
 */
public record WeightsAddress(String host, int port, String key) {
  /** Leaves out the key, which must not appear in logs. */
  @Override
  public String toString() {
    return host + ":" + port;
  }
}
