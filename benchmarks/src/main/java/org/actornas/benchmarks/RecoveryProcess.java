package org.actornas.benchmarks;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.actornas.benchmarks.Rounds.Timed;
import org.actornas.protocol.log.LogEvent;

/**
 * Measures how long a killed search needs to recover, from the start of the new process to the
 * first lease.
 */
final class RecoveryProcess {
  private RecoveryProcess() {}

  static List<Result> measure(int rounds) throws Exception {
    List<Result> results = new ArrayList<>(measure(rounds, "demo", List.of("--preset=demo")));
    results.addAll(
        measure(
            rounds,
            "H = 1000",
            // minibatches are small, because only the size of the weights matters
            List.of(
                "--preset=paper",
                "--data=glosses",
                "--set=corpus.vocabulary.max-size=10000",
                "--set=model.batch-size=1",
                "--set=model.bptt-steps=1")));
    return results;
  }

  private static List<Result> measure(int rounds, String name, List<String> settings)
      throws Exception {
    try (TemporaryFolder runs = TemporaryFolder.create()) {
      Path run = runs.path().resolve("killed");
      List<String> begin =
          new ArrayList<>(
              List.of(
                  "run",
                  "--run-id=killed",
                  "--out=" + runs.path(),
                  "--set=log.console-level=debug",
                  "--set=checkpoint.interval=1s"));
      begin.addAll(settings);
      var unused = killAt(LogEvent.CHECKPOINT_WRITTEN, begin);
      return Rounds.compare(
          rounds,
          new Timed("reading its files", () -> Rounds.seconds(() -> read(run))),
          new Timed(
              "recovery of a search, " + name,
              () -> killAt(LogEvent.LEASE_GRANTED, List.of("run", "--resume=" + run))));
    }
  }

  private static void read(Path run) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(run.resolve("checkpoints"))) {
      for (Path file : files) {
        var unused = Files.readAllBytes(file);
      }
    }
  }

  /** Starts nas and kills it when it logs the given event. Returns the elapsed seconds. */
  private static double killAt(LogEvent event, List<String> arguments)
      throws IOException, InterruptedException {
    long begun = System.nanoTime();
    List<String> command = new ArrayList<>(arguments);
    command.add(0, System.getProperty("benchmarks.nas")); // the start script, as users run it
    Process nas = new ProcessBuilder(command).redirectErrorStream(true).start();
    List<String> lines = new ArrayList<>();
    try (BufferedReader output = nas.inputReader(StandardCharsets.UTF_8)) {
      if (output.lines().peek(lines::add).noneMatch(line -> line.contains(event.label()))) {
        throw new IllegalStateException("nas ended too early: " + String.join("\n", lines));
      }
      return (System.nanoTime() - begun) / 1e9;
    } finally {
      nas.destroyForcibly().waitFor();
    }
  }
}
