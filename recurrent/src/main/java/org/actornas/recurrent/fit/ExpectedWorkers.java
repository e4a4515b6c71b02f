package org.actornas.recurrent.fit;

import java.util.List;
import org.actornas.tensorflow.Device;

/**
 * The workers that a search is expected to have.
 *
 * @param nodes the device of each worker that is known, by node
 * @param configured the device of the first worker in the search's own configuration
 * @param areRemote whether they are those of a cluster
 */
public record ExpectedWorkers(List<List<Device>> nodes, Device configured, boolean areRemote) {
  /** The workers that are assumed for a cluster that has none yet. */
  private static final int OF_EMPTY_CLUSTER = 2;

  /** Counts each GPU once, and the CPUs only if there is no GPU, beside which they add little. */
  public int count() {
    return gpus() > 0 ? gpus() : all() > 0 ? all() : OF_EMPTY_CLUSTER;
  }

  public boolean haveGpus() {
    return all() > 0 ? gpus() > 0 : configured.isGpu();
  }

  /** Whether two models can be expected to train at once. */
  public boolean areSeveral() {
    return areRemote || all() > 1;
  }

  private int gpus() {
    return nodes.stream()
        .mapToInt(node -> (int) node.stream().filter(Device::isGpu).distinct().count())
        .sum();
  }

  private int all() {
    return nodes.stream().mapToInt(List::size).sum();
  }
}
