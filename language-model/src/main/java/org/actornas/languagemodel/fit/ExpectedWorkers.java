package org.actornas.languagemodel.fit;

import java.util.List;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.stream.LongStream;
import org.actornas.tensorflow.Device;

/**
 * The workers that a search is expected to have.
 *
 * @param nodes the nodes that are known
 * @param configured the device of the first worker in the search's own configuration
 * @param areRemote whether they are those of a cluster
 */
public record ExpectedWorkers(
    List<Node> nodes,
    Announced announced,
    Teamwork teamwork,
    Device configured,
    boolean areRemote) {
  /** The workers that are assumed for a cluster that has none yet. */
  private static final int OF_EMPTY_CLUSTER = 2;

  /**
   * The workers of one process.
   *
   * @param devices the device of each worker
   * @param gpuBytes the least GPU memory that one of them has; 0 if it is unknown
   */
  public record Node(List<Device> devices, long gpuBytes) {}

  /**
   * The user's statement about workers that are still to come.
   *
   * @param count the number of all workers, including those that are present
   * @param gpuBytes the least GPU memory of a worker; 0 if it is not stated
   */
  public record Announced(OptionalInt count, long gpuBytes) {
    public static final Announced NOTHING = new Announced(OptionalInt.empty(), 0);
  }

  /**
   * How the configuration lets workers train one model.
   *
   * @param most the size of the largest team; empty if the recipe decides
   */
  public record Teamwork(OptionalInt most, boolean averagesGradients) {}

  /** Counts each GPU once, and the CPUs only if there is no GPU, beside which they add little. */
  public int count() {
    return announced.count().orElse(gpus() > 0 ? gpus() : all() > 0 ? all() : OF_EMPTY_CLUSTER);
  }

  /** Whether the {@link #count} is only an assumption. */
  public boolean areUnknown() {
    return all() == 0 && announced.count().isEmpty();
  }

  public boolean haveGpus() {
    return announced.gpuBytes() > 0 || (all() > 0 ? gpus() > 0 : configured.isGpu());
  }

  /** The least GPU memory that a worker is known to have. */
  public OptionalLong gpuBytes() {
    return LongStream.concat(
            nodes.stream().mapToLong(Node::gpuBytes), LongStream.of(announced.gpuBytes()))
        .filter(bytes -> bytes > 0)
        .min();
  }

  /** Whether two models can be expected to train at once. */
  public boolean areSeveral() {
    return areRemote || all() > 1;
  }

  private int gpus() {
    return nodes.stream()
        .mapToInt(node -> (int) node.devices().stream().filter(Device::isGpu).distinct().count())
        .sum();
  }

  private int all() {
    return nodes.stream().mapToInt(node -> node.devices().size()).sum();
  }
}
