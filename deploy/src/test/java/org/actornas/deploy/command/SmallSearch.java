package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.actornas.search.SmallRuns;
import org.actornas.search.local.LocalSearch;
import org.awaitility.Awaitility;

/** Runs real commands on a corpus of a few words, which takes seconds. */
public final class SmallSearch {
  private SmallSearch() {}

  /** The exit code and the output of a command. */
  public record Ended(int code, String out, String err) {}

  /** Runs a search in a folder and returns the folder of the run. */
  public static Path run(Path folder, String strategy) throws IOException {
    Ended ended =
        nas(folder, "run", "--quiet", "--strategy", strategy, "--run-id", "run-" + strategy);
    assertThat(ended.code()).as(ended.err()).isZero();
    return folder.resolve("run-" + strategy);
  }

  /** Runs a command with the small settings and corpus. */
  public static Ended nas(Path folder, String command, String... options) throws IOException {
    return plain(arguments(folder, command, options).toArray(String[]::new));
  }

  /**
   * Returns the arguments that run a command with the small settings and corpus. A search prints
   * all details.
   */
  public static List<String> arguments(Path folder, String command, String... options)
      throws IOException {
    List<String> arguments = new ArrayList<>(List.of(command));
    SmallRuns.settings().forEach(setting -> arguments.addAll(List.of("--set", setting)));
    arguments.addAll(
        List.of("--data", SmallRuns.corpus(folder).toString(), "--out", folder.toString()));
    if (command.equals("run")) {
      arguments.add("--verbose");
    }
    arguments.addAll(List.of(options));
    return arguments;
  }

  /** Runs a command in a new process that writes its output to a file. */
  public static Process process(Path output, List<String> arguments) throws IOException {
    return process(output, List.of(), arguments, Path.of(""), Map.of());
  }

  /**
   * Runs a command in a new process.
   *
   * @param output the file for standard output and standard error
   * @param prefix a wrapper command, such as one that enters a network namespace
   * @param folder the working directory
   * @param environment additional environment variables
   */
  public static Process process(
      Path output,
      List<String> prefix,
      List<String> arguments,
      Path folder,
      Map<String, String> environment)
      throws IOException {
    List<String> command = new ArrayList<>(prefix);
    command.addAll(program(""));
    command.addAll(arguments);
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .directory(folder.toAbsolutePath().toFile())
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(output.toFile()));
    builder.environment().putAll(environment);
    return builder.start();
  }

  /** Runs a command in a new process, and ends it once it has printed some words. */
  static void endAfter(
      Path output, List<String> arguments, String words, Duration timeout, Consumer<Process> end)
      throws IOException, InterruptedException {
    Process process = process(output, arguments);
    try {
      Awaitility.await()
          .atMost(timeout)
          .pollInterval(Duration.ofMillis(10))
          .until(() -> Files.readString(output), text -> text.contains(words));
    } finally {
      end.accept(process);
      process.waitFor();
    }
  }

  /** The command of nas, with text to append to its class path. */
  public static List<String> program(String morePath) {
    return program(ClassArchive.options(), ClassArchive.jar() + morePath);
  }

  static List<String> program(List<String> options, String classPath) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(ChildJvm.OPTIONS);
    command.addAll(options);
    Collections.addAll(
        command,
        // keeps the JVM small, because several processes share the machine
        "-Xmx256m",
        "-Dorg.bytedeco.javacpp.maxPhysicalBytes=0",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "--enable-native-access=ALL-UNNAMED",
        "-Dsun.misc.unsafe.memory.access=allow",
        "-cp",
        classPath,
        Nas.class.getName());
    return command;
  }

  /** Runs a command without further options. */
  public static Ended plain(String... arguments) {
    Console console = new Console();
    int code = console.run(new LocalSearch(), arguments);
    return new Ended(code, console.out(), console.err());
  }
}
