package org.actornas.protocol.cluster;

import java.util.List;

/**
 * The load of a node's workers, averaged over the last few seconds.
 *
 * @param busy the fraction of time each worker spends computing, 0 to 1, in the order of the node's
 *     devices
 * @param transferBytesPerSecond how many bytes of weights the workers pull and push per second
 */
public record NodeLoad(List<Double> busy, double transferBytesPerSecond) {
  public NodeLoad {
    busy = List.copyOf(busy);
  }
}
