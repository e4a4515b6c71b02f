package org.actornas.benchmarks.harness;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.actornas.checkpoint.RunFile;

/**
 * Starts the searches and peers of the supernet's benchmarks. Each program has one thread.
 *
 * @param folder keeps the runs and their output
 * @param smoke whether the searches are too short to measure anything
 */
public record SupernetJobs(Path folder, boolean smoke) {
  public static final Path PEERS =
      Path.of(System.getProperty("benchmarks.peer")).resolveSibling("");
  public static final Path EXAMPLES = PEERS.resolve("../../examples/supernet").normalize();
  public static final String PYTHON =
      System.getenv()
          .getOrDefault("NAS_OPTUNA", System.getenv().getOrDefault("NAS_PYTORCH", "python3"));

  private static final JsonMapper JSON = new JsonMapper();
  private static final List<String> SHORT =
      List.of(
          "--epochs=3",
          "--set=search.shared-minibatches=50",
          "--set=search.controller-steps=2",
          "--set=search.final-samples=2",
          "--set=finals.minibatches=100",
          "--set=finals.halving-share=0.5");

  /** Returns the command that runs a script. A relative path names a peer. */
  public static List<String> python(String script, Object... arguments) {
    return Stream.concat(
            Stream.of(PYTHON, PEERS.resolve(script).toString()),
            Stream.of(arguments).map(String::valueOf))
        .toList();
  }

  /** Returns the options of a search. */
  public static List<String> search(Path config, List<String> program) throws IOException {
    return List.of(
        "--config=" + config,
        "--set=evaluation.cores=1",
        "--set=evaluation.command=" + JSON.writeValueAsString(program));
  }

  /** Returns the options of the convolutional example. */
  public List<String> cnn(List<String> program, String... more) throws IOException {
    List<String> options = new ArrayList<>(search(EXAMPLES.resolve("cnn.conf"), program));
    options.addAll(List.of(more));
    if (smoke) {
      options.addAll(SHORT);
    }
    return options;
  }

  /** Returns the command that runs a search with one worker. */
  public List<String> nas(String run, List<String> search) {
    return Stream.concat(
            Stream.of(
                NasCommand.OWN,
                "run",
                "--run-id=" + run,
                "--set=run.directory=" + folder,
                "--set=workers.count=1"),
            search.stream())
        .toList();
  }

  public Path output(String job) {
    return folder.resolve(job + ".out");
  }

  public Process start(String job, List<String> command) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectOutput(output(job).toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder
        .environment()
        .putAll(
            Map.of(
                "OMP_NUM_THREADS",
                "1",
                "MKL_NUM_THREADS",
                "1",
                "NAS_HOME", // or else the package would start ./nas, whose first start is slow
                Path.of(NasCommand.OWN, "../..").normalize().toString(),
                "PYTHONPATH",
                EXAMPLES + ":" + PEERS.resolve("../../python")));
    return builder.start();
  }

  public void await(String job, Process process) throws InterruptedException {
    try {
      if (process.waitFor() != 0) {
        throw new IllegalStateException(
            "%s ended with exit code %d. See %s".formatted(job, process.exitValue(), output(job)));
      }
    } finally {
      process.destroy();
    }
  }

  /** Runs a command to its end, and returns its seconds. */
  public double run(String job, List<String> command) throws IOException, InterruptedException {
    double begun = now();
    await(job, start(job, command));
    return now() - begun;
  }

  /** Returns the seconds since 1970, as Python's time.time() does. */
  public static double now() {
    return System.currentTimeMillis() / 1e3;
  }

  /** Reads a file of JSON Lines. */
  public static List<JsonNode> read(Path file) throws IOException {
    List<JsonNode> values = new ArrayList<>();
    for (String line : Files.readAllLines(file)) {
      values.add(JSON.readTree(line));
    }
    return values;
  }

  public static JsonNode winner(Path run) throws IOException {
    return JSON.readTree(RunFile.TRAINING_RESULT.in(run).toFile());
  }

  public static double testAccuracy(Path run) throws IOException {
    return winner(run).requiredAt("/numbers/test_accuracy").asDouble();
  }
}
