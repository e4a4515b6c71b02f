package org.actornas.benchmarks;

import static java.util.Objects.requireNonNull;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Runs the PyTorch script {@code peer/step.py}. The script computes one step of the model for each
 * command that it receives.
 */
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
        new ArrayList<>(List.of(python(), requireNonNull(System.getProperty("benchmarks.peer"))));
    for (Integer argument : arguments) {
      command.add(argument.toString());
    }
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    // LD_LIBRARY_PATH selects the OpenMP build of OpenBLAS, whose threads do not compete with
    // PyTorch's. The MALLOC variables stop malloc from returning each freed tensor to the
    // operating system, which would dominate the run time.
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

  /**
   * Prefers Debian's Python if it has PyTorch, because another Python may come first on the PATH.
   */
  private static String python() {
    return Files.isDirectory(Path.of("/usr/lib/python3/dist-packages/torch"))
        ? "/usr/bin/python3"
        : "python3";
  }

  /** Whether Python is installed and can import PyTorch. */
  static boolean isInstalled() throws InterruptedException {
    return imports(python(), "torch");
  }

  static boolean imports(String python, String modules) throws InterruptedException {
    try {
      return new ProcessBuilder(python, "-c", "import " + modules)
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start()
              .waitFor()
          == 0;
    } catch (IOException noPython) {
      return false;
    }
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
      throw new IOException("The PyTorch script has ended unexpectedly.");
    }
    return line;
  }

  @Override
  public void close() {
    process.destroy();
  }
}
