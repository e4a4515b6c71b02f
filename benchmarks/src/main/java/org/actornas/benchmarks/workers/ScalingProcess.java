package org.actornas.benchmarks.workers;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.actornas.benchmarks.harness.ProductSettings;
import org.actornas.benchmarks.harness.Result;
import org.actornas.controller.strategy.SearchStrategy;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.StrategyName;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SearchParts;
import org.actornas.tensorflow.Device;

/** Simulates how long an epoch of the preset {@code paper} takes on a cluster of GPUs. */
public final class ScalingProcess {
  private static final List<Integer> WORKERS = List.of(1, 2, 4, 8, 16, 32, 64, 256);

  /** The epoch that is reported. By then the policy reconstructs, and leases have their length. */
  static final int EPOCH = 3;

  private ScalingProcess() {}

  public static List<Result> measure() throws IOException {
    MergeCost cost = MergeCost.measure();
    SearchParts parts =
        ProductSettings.parts(
            ProductSettings.large()
                .with("memory-buffer.first-epoch", 1)
                .with("memory-buffer.reconstruct-from-epoch", 2)
                .onCluster());
    List<Result> results = new ArrayList<>();
    results.add(
        Result.of("The real store", "nanoseconds per weight")
            .with("adding a delta", cost.adding())
            .with("summing a delta", cost.summing())
            .with("merging a round", cost.merging())
            .with("a worker packs a delta", cost.packing())
            .with("unpacks a change", cost.unpacking())
            .with("draws untrained weights", cost.drawing()));
    SimulatedHardware gpus = SimulatedHardware.ofGpus(cost);
    SearchSettings search = parts.config().search();
    long computing =
        search.shared().minibatches() * gpus.trainingStep()
            + search.trialsPerEpoch() * gpus.evaluation();
    for (int workers : WORKERS) {
      results.add(row(workers + " worker(s)", simulate(parts, gpus, workers, 1), computing));
    }
    results.add(
        row("8 workers, one of them four times as slow", simulate(parts, gpus, 8, 4), computing));
    return results;
  }

  private static Result row(String subject, List<SimulatedLeader.Epoch> epochs, long computing) {
    SimulatedLeader.Epoch epoch = epochs.get(EPOCH - 1);
    return Result.of("A simulated epoch at the paper's size", subject)
        .with("seconds", epoch.took().toMillis() / 1e3)
        .with("speed-up over its computing", (double) computing / (double) epoch.took().toNanos())
        .with("seconds of the first epoch", epochs.get(0).took().toMillis() / 1e3)
        .with("minibatches per lease", epoch.longestLease())
        .with("pushes", epoch.pushes())
        .with("workers with a task", epoch.workers());
  }

  /**
   * @param slowness how many times as long as the others the first worker computes
   */
  static List<SimulatedLeader.Epoch> simulate(
      SearchParts parts, SimulatedHardware hardware, int workers, int slowness) {
    SearchConfig config = parts.config();
    try (SearchStrategy strategy =
        SearchStrategy.open(
            StrategyName.RANDOM,
            config.policy(),
            config.space(),
            Objectives.REWARD,
            /* revisits= */ false,
            parts.random(),
            config.session(Device.CPU))) {
      VirtualTime time = new VirtualTime();
      SimulatedLeader leader = new SimulatedLeader(time, parts, strategy, hardware);
      leader.tell(core -> core.onExpected(List.of(), workers, time.now()));
      for (int worker = 0; worker < workers; worker++) {
        new SimulatedGpu(
                time, leader, parts, hardware, "worker-" + worker, worker == 0 ? slowness : 1)
            .start();
      }
      while (leader.epochs().size() < EPOCH) {
        time.step();
      }
      return leader.epochs();
    }
  }
}
