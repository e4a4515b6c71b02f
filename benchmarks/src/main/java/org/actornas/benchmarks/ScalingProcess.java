package org.actornas.benchmarks;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.actornas.controller.strategy.SearchStrategy;
import org.actornas.protocol.status.Limit;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.plan.StrategyName;
import org.actornas.search.SearchParts;
import org.actornas.search.config.SearchConfig;
import org.actornas.tensorflow.Device;

/** Simulates how long an epoch of the preset {@code paper} takes on a cluster of GPUs. */
final class ScalingProcess {
  private static final List<Integer> WORKERS = List.of(1, 2, 4, 8, 16, 32, 64);

  /** The epoch that is reported. By then the policy reconstructs, and leases have their length. */
  private static final int EPOCH = 3;

  private ScalingProcess() {}

  static List<Result> measure() throws IOException {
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
            .with("merging a round", cost.merging()));
    Duration alone = simulate(parts, cost, 1, 1).get(EPOCH - 1).took();
    for (int workers : WORKERS) {
      results.add(row(workers + " worker(s)", simulate(parts, cost, workers, 1), alone));
    }
    results.add(
        row("8 workers, one of them four times as slow", simulate(parts, cost, 8, 4), alone));
    return results;
  }

  private static Result row(String subject, List<SimulatedLeader.Epoch> epochs, Duration alone) {
    SimulatedLeader.Epoch epoch = epochs.get(EPOCH - 1);
    Limit limit = epoch.limit().orElseThrow();
    return Result.of(
            "A simulated epoch at the paper's size", subject + ", limit: " + limit.cause().label())
        .with("seconds", epoch.took().toMillis() / 1e3)
        .with("times as fast as one", (double) alone.toNanos() / (double) epoch.took().toNanos())
        .with("minibatches per lease", epoch.longestLease())
        .with("computing %", 100 * limit.computing())
        .with("seconds of the first epoch", epochs.get(0).took().toMillis() / 1e3);
  }

  /**
   * @param slowness how many times as long as the others the first worker computes
   */
  private static List<SimulatedLeader.Epoch> simulate(
      SearchParts parts, MergeCost cost, int workers, int slowness) {
    SearchConfig config = parts.config();
    try (SearchStrategy strategy =
        SearchStrategy.open(
            StrategyName.RANDOM,
            config.policy(),
            config.space(),
            Objectives.REWARD,
            parts.random(),
            config.session(Device.CPU))) {
      VirtualTime time = new VirtualTime();
      SimulatedLeader leader = new SimulatedLeader(time, parts, strategy, cost);
      for (int worker = 0; worker < workers; worker++) {
        new SimulatedGpu(time, leader, parts, "worker-" + worker, worker == 0 ? slowness : 1)
            .start();
      }
      while (leader.epochs().size() < EPOCH) {
        time.step();
      }
      return leader.epochs();
    }
  }
}
