package org.actornas.benchmarks.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.actornas.tensorflow.NativeCache;

/** Starts other JVMs with the class path of this JVM and the options of the nas command. */
public final class ForkedJvm {
  private ForkedJvm() {}

  /**
   * Prepares a child process that inherits standard error. The caller reads its standard output.
   */
  private static ProcessBuilder builder(Class<?> main, List<String> arguments) {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+ExitOnOutOfMemoryError",
                "-XX:+IgnoreUnrecognizedVMOptions",
                "-XX:+UseTransparentHugePages",
                "-XX:GCTimeRatio=4",
                "-XX:MinHeapFreeRatio=10",
                "-XX:MaxHeapFreeRatio=30",
                "-Dorg.bytedeco.javacpp.maxPhysicalBytes=0",
                "-Dorg.bytedeco.javacpp.cachedir=" + NativeCache.require(),
                "--enable-native-access=ALL-UNNAMED",
                "-Dsun.misc.unsafe.memory.access=allow",
                "-Dbenchmarks.peer=" + System.getProperty("benchmarks.peer"),
                "-Dbenchmarks.nas=" + System.getProperty("benchmarks.nas"),
                "-cp",
                System.getProperty("java.class.path"),
                main.getName()));
    command.addAll(arguments);
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectInput(ProcessBuilder.Redirect.from(Path.of("/dev/null").toFile()))
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    builder.environment().putIfAbsent("TF_CPP_MIN_LOG_LEVEL", "2");
    return builder;
  }

  /**
   * Runs a main class with additional environment variables, and returns the lines of its output.
   *
   * @throws IllegalStateException if its exit code is not 0
   */
  public static List<String> run(
      Class<?> main, List<String> arguments, Map<String, String> environment)
      throws IOException, InterruptedException {
    Path output = Files.createTempFile("benchmark", ".txt");
    ProcessBuilder builder = builder(main, arguments).redirectOutput(output.toFile());
    builder.environment().putAll(environment);

    Process process = builder.start();
    try {
      int code = process.waitFor();
      List<String> lines = Files.readAllLines(output);
      if (code != 0) {
        throw new IllegalStateException(
            "%s ended with exit code %d: %s"
                .formatted(main.getSimpleName(), code, String.join("\n", lines)));
      }
      return lines;
    } finally {
      process.destroy();
      Files.delete(output);
    }
  }
}
