package org.actornas.search.problem;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import org.actornas.protocol.log.LogEvent;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.config.TrialResources;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.Devices;
import org.actornas.tensorflow.GpuException;
import org.actornas.tensorflow.Gpus;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks which devices TensorFlow finds on this machine. */
public final class FoundDevices {
  private static final Logger LOG = LoggerFactory.getLogger(FoundDevices.class);

  private FoundDevices() {}

  /**
   * Checks that the devices of the configuration exist.
   *
   * @param config the settings with all defaults resolved
   * @throws SearchFailedException if this machine lacks one of the devices
   */
  public static void require(SearchConfig config) throws SearchFailedException {
    requireAllotted(config);
    if (config.needsTensorFlow()) {
      open(config);
    }
  }

  /**
   * Checks the devices of a worker node. One that allows programs may never need TensorFlow, so
   * {@link #open} waits for its first search of cells.
   */
  public static void requireOnNode(SearchConfig node) throws SearchFailedException {
    requireAllotted(node);
    if (!node.cluster().access().allowPrograms()) {
      open(node);
    } else if (Gpus.isCudaBuild()) {
      Gpus.choose(node.gpuMath());
    }
    log(node);
  }

  /** Loads TensorFlow, and checks that it has the devices. */
  public static void open(SearchConfig config) throws SearchFailedException {
    var _ = Gpus.loadTensorFlow();
    for (Device device : new LinkedHashSet<>(config.tensorFlowDevices())) {
      if (device.isGpu()) {
        requireGpu(config, device);
      }
    }
    Devices.firstRun(config.session(Device.CPU));
  }

  public static void log(SearchConfig config) {
    LogEvent.DEVICES_FOUND.log(
        LOG,
        Gpus.andCpu(),
        config.workers().devices(),
        config.threads().intraOp(),
        config.threads().interOp(),
        Gpus.TENSORFLOW_VERSION);
  }

  private static void requireGpu(SearchConfig config, Device gpu) throws SearchFailedException {
    try {
      // a program opens its GPU itself, and may need it exclusively
      var _ =
          SearchProgram.settings(config, gpu).command().isEmpty()
              ? Gpus.open(config.session(gpu), config.gpuMath())
              : Gpus.prepare(gpu, config.gpuMath());
    } catch (GpuException e) {
      throw new SearchFailedException(
          e.isTemporary() ? Reason.SEARCH : Reason.CONFIGURATION,
          "nas.workers.devices names %s, but %s".formatted(gpu, e.getMessage()),
          e);
    }
  }

  /**
   * Checks that the trials fit on this machine, and that CUDA_VISIBLE_DEVICES, if it is set, has an
   * entry for each configured GPU.
   */
  static void requireAllotted(SearchConfig config) throws SearchFailedException {
    Optional<String> shortage = TrialResources.of(config).shortage();
    if (shortage.isPresent()) {
      throw new SearchFailedException(Reason.CONFIGURATION, shortage.get());
    }
    String visible = System.getenv("CUDA_VISIBLE_DEVICES");
    if (visible != null) {
      requireAllotted(config.workers().devices(), visible);
    }
  }

  static void requireAllotted(List<Device> devices, String visible) throws SearchFailedException {
    // CUDA ignores everything from the first invalid entry on
    long count =
        Arrays.stream(visible.split(","))
            .takeWhile(id -> id.strip().matches("\\d+|(GPU|MIG)-.+"))
            .count();
    for (Device device : devices) {
      if (device.isGpu() && device.index() >= count) {
        throw new SearchFailedException(
            Reason.CONFIGURATION,
            ("nas.workers.devices names %s, but CUDA_VISIBLE_DEVICES is '%s', which gives this"
                    + " process %d %s. Its first entry is gpu:0. Set workers.devices = auto to use"
                    + " all of its entries")
                .formatted(device, visible, count, count == 1 ? "GPU" : "GPUs"));
      }
    }
  }
}
