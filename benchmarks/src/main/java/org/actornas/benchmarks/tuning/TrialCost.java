package org.actornas.benchmarks.tuning;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import org.actornas.benchmarks.harness.NasCommand;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.TemporaryFolder;
import org.actornas.checkpoint.RunFile;
import org.actornas.runs.plan.StrategyName;
import org.hipparchus.stat.StatUtils;

/** The time that tuning itself takes, beside Optuna's. */
final class TrialCost {

  private static final TuningTask TASK = TestFunctions.HARTMANN;

  /** Enough proposals to include several fits of the kernel. */
  private static final int PROPOSALS = 50;

  private static final int TRIALS = 1_000;

  private TrialCost() {}

  static List<Result> measure(Optuna optuna) throws IOException, InterruptedException {
    return List.of(
        proposal(optuna, 100),
        proposal(optuna, 10_000),
        shell(optuna, "predictor", "TPESampler"),
        shell(optuna, "random", "RandomSampler"));
  }

  private static Result proposal(Optuna optuna, int results) throws IOException {
    OwnTuner own = new OwnTuner(TASK, StrategyName.PREDICTOR, 1);
    Tuner peer = optuna.study(TASK, "TPE", 1);
    optuna.call("at_random");
    Random random = new Random(1);
    for (int trial = 0; trial < results; trial++) {
      own.tell(trial, TASK.function().apply(own.start(TASK.space().draw(random))));
      peer.tell(trial, TASK.function().apply(peer.ask()));
    }
    optuna.call("model");
    double[] ours = millis(own, results);
    return Result.of(
            "A proposal for Hartmann-6 with its update, in ms", "after " + results + " results")
        .with("predictor, mean", StatUtils.mean(ours))
        .with("predictor, longest", StatUtils.max(ours))
        .with("TPE, mean", StatUtils.mean(millis(peer, results)));
  }

  private static double[] millis(Tuner tuner, int first) throws IOException {
    double[] millis = new double[PROPOSALS];
    for (int i = 0; i < millis.length; i++) {
      long start = System.nanoTime();
      tuner.tell(first + i, TASK.function().apply(tuner.ask()));
      millis[i] = (System.nanoTime() - start) / 1e6;
    }
    return millis;
  }

  private static Result shell(Optuna optuna, String strategy, String sampler)
      throws IOException, InterruptedException {
    try (TemporaryFolder temporary = TemporaryFolder.create()) {
      Path folder = temporary.path();
      Path script =
          Files.writeString(
              folder.resolve("loss.sh"),
              "echo \"{\\\"loss\\\": $((($1-30)*($1-30) + ($2-$3)*($2-$3) + $3))}\"\n");
      Path config =
          Files.writeString(
              folder.resolve("loss.conf"),
              """
          nas.search-space.decisions = [
            { name = a, min = 0, max = 99 }, { name = b, min = 0, max = 99 }, { name = c, min = 0, max = 99 }
          ]
          nas.evaluation { kind = command, command = [sh, "%s", "{a}", "{b}", "{c}"] }
          nas.run { directory = "%s", id = run, strategy = %s }
          """
                  .formatted(script, folder, strategy));
      var _ =
          NasCommand.run(NasCommand.OWN, "run", "--config=" + config, "--evaluations=" + TRIALS);
      List<String> history = Files.readAllLines(RunFile.HISTORY.in(folder.resolve("run")));
      double ours =
          (double) Duration.between(end(history.get(0)), end(history.get(TRIALS - 1))).toMillis();
      double theirs =
          1000
              * optuna
                  .call(
                      "shell",
                      script.toString(),
                      folder.resolve("journal").toString(),
                      sampler,
                      TRIALS)
                  .asDouble();
      return Result.of(
              "One of 1,000 trials of a shell program, in ms", strategy + " and " + sampler)
          .with("nas run", ours / (TRIALS - 1))
          .with("Optuna with its journal", theirs / (TRIALS - 1))
          .with("ratio", ours / theirs);
    }
  }

  private static Instant end(String line) throws IOException {
    return Instant.parse(new JsonMapper().readTree(line).path("time").asText());
  }
}
