package org.actornas.benchmarks.harness;

import static java.util.Objects.requireNonNull;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.actornas.tensorflow.Precision;

/**
 * Runs the PyTorch script {@code peer/step.py}. The script computes one step of the model for each
 * command that it receives.
 */
public final class PyTorch implements AutoCloseable {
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
   * @param precision bfloat16 for {@code torch.autocast}
   * @param isCompiled whether it uses {@code torch.compile}
   * @param arguments the hidden size H, the batch size B, the number of time steps T, the
   *     vocabulary size V, and the number of threads
   */
  public static PyTorch start(Precision precision, boolean isCompiled, Integer... arguments)
      throws IOException {
    List<String> command =
        new ArrayList<>(
            List.of(SupernetJobs.PYTHON, requireNonNull(System.getProperty("benchmarks.peer"))));
    for (Integer argument : arguments) {
      command.add(argument.toString());
    }
    command.add(precision.name().toLowerCase(Locale.ROOT));
    command.add(isCompiled ? "compiled" : "eager");
    return start(command);
  }

  /** Starts any script that prints its version, and then answers each command with a line. */
  public static PyTorch start(List<String> command) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
    // These variables stop malloc from returning each freed tensor to the operating system, which
    // would dominate the run time.
    builder
        .environment()
        .putAll(
            Map.of(
                "MALLOC_MMAP_MAX_", "0",
                "MALLOC_TRIM_THRESHOLD_", "100000000000",
                "MALLOC_TOP_PAD_", "500000000"));
    return new PyTorch(builder.start());
  }

  public static boolean imports(String python, String modules) throws InterruptedException {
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

  public String version() {
    return version;
  }

  /** Runs a command and waits for it to finish. */
  public void run(String command) throws IOException {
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
