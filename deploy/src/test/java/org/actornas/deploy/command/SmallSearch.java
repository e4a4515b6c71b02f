package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.actornas.search.LocalSearch;

/** Runs real commands on a corpus of a few words, which takes seconds. */
public final class SmallSearch {
  /** The number of architectures that a search samples at its end. */
  public static final int CANDIDATES = 6;

  /** The policy's hidden size. */
  public static final int HIDDEN = 8;

  private static final List<String> WORDS = List.of("a", "b", "c", "d", "e", "f");
  private static final List<String> SETTINGS =
      List.of(
          "search-space.nodes=3",
          "corpus.vocabulary.max-size=0",
          "model.hidden-size=8",
          "model.batch-size=4",
          "model.bptt-steps=5",
          "search.epochs=2",
          "search.shared-minibatches=4",
          "search.minibatches-per-lease=2",
          "search.controller-steps=4",
          "search.final-samples=" + CANDIDATES,
          "policy.hidden-size=" + HIDDEN,
          "memory-buffer.samples-per-epoch=10",
          "memory-buffer.reconstruct-samples=5",
          "evaluation.batch-size=4",
          "evaluation.split-streams=4",
          "from-scratch.hidden-size=8",
          "from-scratch.batch-size=4",
          "from-scratch.bptt-steps=5",
          "from-scratch.epochs=2",
          "from-scratch.learning-rate.initial=1",
          "from-scratch.score-streams=2",
          "finals.budget=0",
          "study.retrained-cells=2",
          "study.permutations=9");

  private SmallSearch() {}

  /** Keys that make a search small, as lines of HOCON inside {@code nas}. */
  public static List<String> settings() {
    return SETTINGS;
  }

  /** The exit code and the output of a command. */
  public record Ended(int code, String out, String err) {}

  /** Runs a search in a folder and returns the folder of the run. */
  public static Path run(Path folder, String strategy) throws IOException {
    Ended ended =
        nas(folder, "run", "--quiet", "--strategy", strategy, "--run-id", "run-" + strategy);
    assertThat(ended.code()).as(ended.err()).isZero();
    return folder.resolve("run-" + strategy);
  }

  /**
   * Runs a search in which a program evaluates the architectures, and returns the folder of the
   * run. The reward is the number of layers. Without layers, the program fails.
   */
  public static Path runByProgram(Path folder) throws IOException {
    Path program =
        Files.writeString(
            folder.resolve("layers.sh"),
            """
            layers=$(sed 's/.*"layers" *: *\\([0-9]*\\).*/\\1/' architecture.json | head -n 1)
            test "$layers" -gt 0 && echo "{\\"reward\\": $layers, \\"cost\\": 0.5}"
            """);
    Path config =
        Files.writeString(
            folder.resolve("program.conf"),
            """
            nas {
              search-space.decisions = [
                { name = layers, choices = [0, 1, 2] }
                { name = activation, choices = [relu, tanh], when = { layers = [1, 2] } }
                { name = rate, choices = [0.1, 1] }
              ]
              run.strategy = enas-memory
              evaluation { kind = command, attempts = 1, command = [sh, "%s"] }
            }
            """
                .formatted(program));
    Ended ended =
        nas(folder, "run", "--quiet", "--config", config.toString(), "--run-id", "run-program");
    assertThat(ended.code()).as(ended.err()).isZero();
    return folder.resolve("run-program");
  }

  /** Copies the folder of a run. Returns the copy. */
  public static Path copy(Path run, Path copy) throws IOException {
    try (Stream<Path> files = Files.walk(run)) {
      for (Path file : files.toList()) {
        Files.copy(file, copy.resolve(run.relativize(file)));
      }
    }
    return copy;
  }

  /** Runs a command with the small settings and corpus. */
  public static Ended nas(Path folder, String command, String... options) throws IOException {
    return plain(arguments(folder, command, options).toArray(String[]::new));
  }

  /** Returns the arguments that run a command with the small settings and corpus. */
  public static List<String> arguments(Path folder, String command, String... options)
      throws IOException {
    List<String> arguments = new ArrayList<>(List.of(command));
    SETTINGS.forEach(setting -> arguments.addAll(List.of("--set", setting)));
    arguments.addAll(List.of("--data", corpus(folder).toString(), "--out", folder.toString()));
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

  /** The command of nas, with text to append to its class path. */
  public static List<String> program(String morePath) {
    return List.of(
        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
        // keeps the JVM small, because several processes share the machine
        "-Xmx256m",
        "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1",
        "--enable-native-access=ALL-UNNAMED",
        "-Dsun.misc.unsafe.memory.access=allow",
        "-cp",
        System.getProperty("java.class.path") + morePath,
        Nas.class.getName());
  }

  /** Runs a command without further options. */
  public static Ended plain(String... arguments) {
    Console console = new Console();
    int code = console.run(new LocalSearch(), arguments);
    return new Ended(code, console.out(), console.err());
  }

  /** Writes a corpus in which most words determine the next one. */
  public static Path corpus(Path folder) throws IOException {
    Path corpus = Files.createDirectories(folder.resolve("text"));
    for (String split : List.of("train", "valid", "test")) {
      StringBuilder text = new StringBuilder();
      for (int line = 0; line < 60; line++) {
        for (int word = 0; word < 7; word++) {
          text.append(WORDS.get((line * line + word) % WORDS.size())).append(' ');
        }
        text.append("<unk>\n");
      }
      Files.writeString(corpus.resolve(split + ".txt"), text);
    }
    return corpus;
  }
}
