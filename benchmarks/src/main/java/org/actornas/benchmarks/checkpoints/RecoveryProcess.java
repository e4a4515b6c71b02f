package org.actornas.benchmarks.checkpoints;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.actornas.benchmarks.harness.ForkedJvm;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.Rounds;
import org.actornas.benchmarks.harness.Rounds.Timed;
import org.actornas.benchmarks.harness.TemporaryFolder;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.log.LogEvent;

/**
 * Measures how long a killed search needs to recover, from the start of the new process to the
 * first lease.
 */
public final class RecoveryProcess {
  private RecoveryProcess() {}

  public static List<Result> measure(int rounds) throws Exception {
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
                  "--workers=1",
                  "--set=weights.momentum=several-workers",
                  "--out=" + runs.path(),
                  "--set=log.console-level=debug",
                  "--set=checkpoint.interval=1s"));
      begin.addAll(settings);
      var unused = killAt(LogEvent.CHECKPOINT_WRITTEN, begin);
      return Rounds.compare(
          rounds,
          new Timed("reading its files", () -> Rounds.seconds(() -> read(run, content -> {}))),
          new Timed("reading the files into a new process, " + name, () -> readInNewProcess(run)),
          new Timed(
              "recovery of a search, " + name,
              () -> killAt(LogEvent.LEASE_GRANTED, List.of("run", "--resume=" + run))));
    }
  }

  private static void read(Path run, Consumer<byte[]> contents) throws IOException {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(RunFile.CHECKPOINTS.in(run))) {
      for (Path file : files) {
        contents.accept(Files.readAllBytes(file));
      }
    }
  }

  /** Times reading into unused memory, as a recovery must. The start of the JVM does not count. */
  private static double readInNewProcess(Path run) throws IOException, InterruptedException {
    return Double.parseDouble(ForkedJvm.run(RecoveryProcess.class, List.of(run.toString())).get(0));
  }

  /** Reads the checkpoints of the given run into memory, and prints the elapsed seconds. */
  public static void main(String[] arguments) throws Exception {
    List<byte[]> contents = new ArrayList<>();
    System.out.println(Rounds.seconds(() -> read(Path.of(arguments[0]), contents::add)));
  }

  /** Starts nas and kills it when it logs the given event. Returns the elapsed seconds. */
  private static double killAt(LogEvent event, List<String> arguments)
      throws IOException, InterruptedException {
    long begun = System.nanoTime();
    List<String> command = new ArrayList<>(arguments);
    // launch nas through its start script, as users do
    command.add(0, System.getProperty("benchmarks.nas"));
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
