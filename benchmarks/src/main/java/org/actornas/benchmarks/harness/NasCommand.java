package org.actornas.benchmarks.harness;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/** Starts nas through its start script, as users do. */
public final class NasCommand {
  /** The start script of the build that is measured. */
  public static final String OWN = System.getProperty("benchmarks.nas");

  private NasCommand() {}

  /** Starts a command whose output is not needed. */
  public static Process start(List<String> arguments) throws IOException {
    return new ProcessBuilder(Stream.concat(Stream.of(OWN), arguments.stream()).toList())
        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
        .redirectError(ProcessBuilder.Redirect.DISCARD)
        .start();
  }

  /**
   * Runs a command to its end, and returns the lines of its standard output.
   *
   * @throws IllegalStateException if its exit code is not 0
   */
  public static List<String> run(String... command) throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD).start();
    try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
      List<String> lines = output.lines().toList();
      if (process.waitFor() != 0) {
        throw new IllegalStateException(
            "%s ended with exit code %d".formatted(String.join(" ", command), process.exitValue()));
      }
      return lines;
    } finally {
      process.destroy();
    }
  }
}
