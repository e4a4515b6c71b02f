package org.actornas.benchmarks.steps;

import java.util.ArrayList;
import java.util.List;
import org.actornas.benchmarks.harness.BenchmarkMachine;
import org.actornas.benchmarks.harness.ProductSettings;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.Rounds;
import org.actornas.benchmarks.harness.Rounds.Timed;
import org.actornas.controller.policy.PolicyNetwork;
import org.actornas.controller.policy.SampledArchitecture;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.search.config.SearchConfig;
import org.actornas.tensorflow.Device;

/** Measures how fast the policy samples and learns, for two forms of the reconstruction loss. */
public final class ControllerProcess {
  private static final int REMEMBERED = 100;

  private ControllerProcess() {}

  public static List<Result> measure(int threads, int rounds) throws Exception {
    SearchConfig nll = config("nll", threads);
    SearchConfig autoencode = config("autoencode", threads);
    try (PolicyNetwork remembering = open(nll);
        PolicyNetwork decoding = open(autoencode)) {
      List<Timed> tasks = new ArrayList<>();
      tasks.add(Timed.warmed("sample 16", 3, () -> remembering.sample(0, 16)));
      tasks.add(Timed.warmed("sample 1000", 3, () -> remembering.sample(0, 1_000)));
      addUpdates(tasks, "nll", remembering);
      addUpdates(tasks, "autoencode", decoding);
      Rounds times = Rounds.time(rounds, tasks);
      String table =
          "Controller with %d units and %d thread(s)"
              .formatted(nll.policy().hidden(), nll.threads().intraOp());
      double peak = BenchmarkMachine.peakResidentMebibytes();
      List<Result> results = new ArrayList<>();
      for (int task = 0; task < tasks.size(); task++) {
        results.add(
            Result.of(table, tasks.get(task).name())
                .with("seconds", times.seconds()[task])
                .with("peak RSS MiB", peak)
                .with("CPU of others %", times.othersCpuPercent()));
      }
      return results;
    }
  }

  private static SearchConfig config(String form, int threads) {
    return ProductSettings.preset("demo")
        .with("reconstruction.loss", form)
        .with("tensorflow.intra-op-threads", threads)
        .resolve();
  }

  private static PolicyNetwork open(SearchConfig config) {
    return PolicyNetwork.open(
        config.policy(),
        config.space(),
        new CounterRandom(config.run().seed()),
        config.session(Device.CPU),
        config.run().strategy().auxiliaryTask());
  }

  private static void addUpdates(List<Timed> tasks, String form, PolicyNetwork policy)
      throws Exception {
    List<Architecture> cells =
        policy.sample(0, 16 + REMEMBERED).stream().map(SampledArchitecture::architecture).toList();
    List<Architecture> remembered = cells.subList(16, cells.size());
    List<Architecture> one = cells.subList(0, 1);
    List<Architecture> many = cells.subList(0, 16);
    tasks.add(Timed.warmed("update 1+0, " + form, 3, () -> update(policy, one, List.of())));
    tasks.add(Timed.warmed("update 1+100, " + form, 3, () -> update(policy, one, remembered)));
    tasks.add(Timed.warmed("update 16+100, " + form, 3, () -> update(policy, many, remembered)));
  }

  private static void update(
      PolicyNetwork policy, List<Architecture> sampled, List<Architecture> remembered) {
    float[] advantages = new float[sampled.size()];
    for (int i = 0; i < advantages.length; i++) {
      advantages[i] = i % 2 == 0 ? 0.1f : -0.1f;
    }
    if (!policy.update(sampled, advantages, remembered, 1).applied()) {
      throw new IllegalStateException("An update was dropped, so its time is wrong.");
    }
  }
}
