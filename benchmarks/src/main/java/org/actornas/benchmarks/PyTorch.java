package org.actornas.benchmarks;

import static java.util.Objects.requireNonNull;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The program {@code peer/step.py}, which computes one step per command with PyTorch. */
final class PyTorch implements AutoCloseable {
  private final Process process;
  private final BufferedReader answers;
  private final PrintWriter commands;
  private final String version;

  private PyTorch(Process process) throws IOException {
    this.process = process;
    this.answers = process.inputReader(StandardCharsets.UTF_8);
    this.commands = new PrintWriter(process.outputWriter(StandardCharsets.UTF_8), true);
    this.version = answer();
  }

  /**
   * Starts the program.
   *
   * @param arguments the hidden size H, the batch size B, the number of time steps T, the
   *     vocabulary size V, and the number of threads
   */
  static PyTorch start(Integer... arguments) throws IOException {
    List<String> command =
        new ArrayList<>(List.of("python3", requireNonNull(System.getProperty("benchmarks.peer"))));
    for (Integer argument : arguments) {
      command.add(argument.toString());
    }
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    // LD_LIBRARY_PATH selects a build of OpenBLAS. The threads of Debian's other build compete with
    // those of PyTorch. The other settings are for malloc. By default, it returns the memory of
    // each large tensor to the system at once, which takes most of the time.
    builder
        .environment()
        .putAll(
            Map.of(
                "LD_LIBRARY_PATH", "/usr/lib/x86_64-linux-gnu/openblas-openmp",
                "MALLOC_MMAP_MAX_", "0",
                "MALLOC_TRIM_THRESHOLD_", "100000000000",
                "MALLOC_TOP_PAD_", "500000000"));
    return new PyTorch(builder.start());
  }

  String version() {
    return version;
  }

  /** Runs a command and waits for it to finish. */
  void run(String command) throws IOException {
    commands.println(command);
    answer();
  }

  private String answer() throws IOException {
    String line = answers.readLine();
    if (line == null) {
      throw new IOException(
          "PyTorch's program has ended. It needs Python 3 with PyTorch: the Debian packages python3-torch and libopenblas0-openmp.");
    }
    return line;
  }

  @Override
  public void close() {
    process.destroy();
  }
}
