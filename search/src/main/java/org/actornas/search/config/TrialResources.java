package org.actornas.search.config;

import java.util.List;
import java.util.Optional;
import org.actornas.tensorflow.Device;

/** Divides the GPUs and cores of a machine among its workers, as each trial needs them. */
public final class TrialResources {
  private final SearchConfig.Workers workers;
  private final int machineCores;
  private final List<Device> allGpus;
  private final int gpus;
  private final int cores;

  TrialResources(SearchConfig config, int machineCores) {
    this.workers = config.workers();
    this.machineCores = machineCores;
    this.allGpus = workers.devices().stream().filter(Device::isGpu).distinct().toList();
    this.gpus = config.hasCommand() ? config.evaluation().trial().gpus() : 1;
    this.cores = config.delegatesComputing() ? config.evaluation().trial().cores() : 0;
  }

  /** Divides this machine. */
  public static TrialResources of(SearchConfig config) {
    return new TrialResources(config, Runtime.getRuntime().availableProcessors());
  }

  /** The number of workers. A cluster's node serves many searches, so its count is only a limit. */
  public int count() {
    if (isCountFixed()) {
      return workers.count();
    }
    boolean fillsCores = cores > 0 && allGpus.isEmpty() && workers.givenCount().isEmpty();
    int fitting = Math.min(byGpus(), byCores());
    return Math.max(1, fillsCores ? fitting : Math.min(workers.count(), fitting));
  }

  private boolean isCountFixed() {
    return workers.givenCount().isPresent() && !workers.comeAndGo();
  }

  /** Trials with one GPU may share it. */
  private int byGpus() {
    return gpus == 1 ? Integer.MAX_VALUE : allGpus.size() / gpus;
  }

  private int byCores() {
    return cores == 0 ? Integer.MAX_VALUE : machineCores / cores;
  }

  /** Returns the first device of a worker, whose index starts at 0. */
  public Device device(int worker) {
    return gpus == 1 ? workers.device(worker) : allGpus.get(worker * gpus);
  }

  /** Returns all devices of the worker with this {@linkplain #device first device}. */
  public List<Device> devices(Device first) {
    int index = allGpus.indexOf(first);
    return gpus == 1 ? List.of(first) : allGpus.subList(index, index + gpus);
  }

  /** The devices that no worker gets. */
  public List<Device> idle() {
    return (gpus == 1 ? workers.devices() : allGpus).stream().skip((long) count() * gpus).toList();
  }

  /** Says why the trials do not fit on the machine; empty if they do. */
  public Optional<String> shortage() {
    if (count() > byGpus()) {
      return Optional.of(
          "nas.evaluation.gpus is %d, so %s GPUs, but nas.workers.devices has %d: %s. %s, or list more GPUs. workers.devices = auto uses all"
              .formatted(
                  gpus, demand(gpus), allGpus.size(), workers.devices(), remedy("gpus", byGpus())));
    }
    return count() > byCores()
        ? Optional.of(
            "nas.evaluation.cores is %d, so %s cores, but this machine has %d. %s"
                .formatted(cores, demand(cores), machineCores, remedy("cores", byCores())))
        : Optional.empty();
  }

  private String demand(int each) {
    return (count() == 1 ? "a worker needs " : count() + " workers need ")
        + ((long) count() * each);
  }

  private static String remedy(String key, int fitting) {
    return fitting == 0 ? "Lower evaluation." + key : "Set workers.count = " + fitting;
  }
}
