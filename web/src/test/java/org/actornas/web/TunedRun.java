package org.actornas.web;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.NumberRange;

/** Writes a run with a range, three objectives, a constraint and a trial in each state. */
final class TunedRun {
  static final String MARKUP = "<img src=x onerror=alert(1)>";

  private static final String GOALS =
      """
      nas.objectives = [
        { name = accuracy, goal = max }, { name = latency, goal = min }, { name = loss, goal = min }]
      nas.constraints = [{ name = latency, max = 50 }]
      """;

  /** The rate, the index of the width, the accuracy, the latency and the end of each trial. */
  private static final List<String> TRIALS =
      List.of(
          "0.001 0 0.6 10 -",
          "0.02 1 0.99 90 -",
          "0.0003 2 0.95 5 stopped",
          "0.09 0 0 0 failed",
          "0.005 2 0.8 30 -",
          "0.0002 1 0.7 40 -");

  private TunedRun() {}

  static Path withGoals(Path run, double lowestRate) throws IOException {
    return write(run, lowestRate, GOALS);
  }

  /** The same trials without objectives. Each loss is 100 times the latency. */
  static Path withLosses(Path run) throws IOException {
    return write(run, 1e-4, "");
  }

  private static Path write(Path run, double lowestRate, String goals) throws IOException {
    NumberRange rates = NumberRange.real(lowestRate, 0.1, true);
    Path output = Files.createDirectories(run.resolve("evaluations/4"));
    Files.writeString(output.resolve("stdout.txt"), "\033[1m" + MARKUP);
    Files.writeString(output.resolve("stderr.txt"), "a warning");
    String config =
        """
        nas.run.strategy = predictor
        nas.budget.time = 2h
        nas.evaluation { kind = command, command = ["true"] }
        nas.search-space.decisions = [
          { name = lr, min = %s, max = 0.1, log = true }, { name = width, choices = [64, 8, 16] }]
        """
            .formatted(lowestRate);
    return WrittenRuns.write(
        run,
        config + goals,
        IntStream.range(0, TRIALS.size())
            .mapToObj(step -> line(step, rates, goals.isEmpty()))
            .toList());
  }

  private static String line(int step, NumberRange rates, boolean byLoss) {
    String[] parts = TRIALS.get(step).split(" ", -1);
    int loss = 100 * Integer.parseInt(parts[3]);
    String reward = byLoss ? "-" + loss : parts[2];
    String result =
        parts[4].equals("failed")
            ? "\"reward\":\"NaN\",\"numbers\":{},\"failure\":\"no memory\""
            : """
        "reward":%s,"numbers":{"accuracy":%s,"latency":%s,"loss":%d},"curve":[[1,%s]],"stopped":%b"""
                .formatted(reward, parts[2], parts[3], loss, reward, parts[4].equals("stopped"));
    return """
        {"stage":"controller","epoch":1,"step":%d,"decisions":[%d,%s],%s,"entropy":1,"worker":"far-1",\
        "policy_version":0,"time":"","started":"1970-01-01T00:01:00Z","seconds":%d}"""
        .formatted(
            step, rates.levelOf(new BigDecimal(parts[0])).orElseThrow(), parts[1], result, step);
  }
}
