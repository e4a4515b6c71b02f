package org.actornas.deploy.command;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.actornas.deploy.Manual;
import org.actornas.search.SmallRuns;
import org.actornas.search.TestMachine;
import org.actornas.search.config.ConfigSources;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.ParseResult;

/**
 * Checks the commands, configuration keys and class names of the documentation.
 *
 * <p>Each line of an {@code sh} block that calls {@code ./nas}, {@code python3} or {@code cat} runs
 * verbatim, in a distribution with small presets and a small corpus. The test creates the
 * placeholders {@code book.txt}, {@code tune.conf}, {@code FOLDER} and {@code runs/NAME}. The
 * commands of a {@code shell} block are checked but do not run, because they need root, a GPU,
 * other machines or hours.
 *
 * <p>A block that begins with a comment such as {@code # train.py} is saved under that name first.
 */
class DocumentationTest {
  private static final Path ROOT = Path.of("..");
  private static final Path TEXT_TUTORIAL = ROOT.resolve("docs/tutorial-text.md");
  private static final Path PYTORCH_TUTORIAL = ROOT.resolve("docs/tutorial-pytorch.md");
  private static final Path CLUSTER_TUTORIAL = ROOT.resolve("docs/tutorial-cluster.md");
  private static final Path TUNE = ROOT.resolve("docs/tune.md");
  private static final Path SUPERNET = ROOT.resolve("docs/supernet.md");
  private static final int PATIENCE = 300;
  private static final Pattern NAS = Pattern.compile("(?:^|[ /])nas (.*)");
  private static final Pattern WORD = Pattern.compile("([\"'])(.*?)\\1|\\S+");

  /** Matches a dotted name at the beginning of inline code, or after {@code --set}. */
  private static final Pattern DOTTED_NAME =
      Pattern.compile("(?:`|--set \"?)(?:nas\\.)?(([a-z-]+)(?:\\.[a-z0-9-]+)+)(?=[`= ])");

  private static final Pattern FILE_NAME =
      Pattern.compile(".*\\.(json|npz|conf|py|safetensors|pt2)");

  /** Matches inline code that names a class, and optionally one of its methods. */
  private static final Pattern CLASS = Pattern.compile("`([A-Z][a-z]\\w+)(?:\\.(\\w+))?`");

  private static final Pattern MODULE = Pattern.compile("`([a-z-]+)`");
  private static final Pattern SAVED_AS = Pattern.compile("# (\\w+\\.(?:py|conf))\\R");
  private static final String PYTORCH = System.getenv().getOrDefault("NAS_PYTORCH", "");
  private static final String SMALL_PRESET =
      "nas {\n%s\ncorpus.path = FOLDER\nfinals.budget = 3\n}\n"
          .formatted(String.join("\n", SmallRuns.settings()));

  @TempDir private Path folder;
  private final List<Process> nodes = new ArrayList<>();
  private int httpPort;
  private String seeds = "";

  @BeforeEach
  void install() throws IOException {
    StartScript.in(folder);
    Files.createSymbolicLink(folder.resolve("nas"), Path.of("bin", "nas"));
    for (String name : List.of("examples", "python", "docs", "README.md", "CONTRIBUTING.md")) {
      Files.createSymbolicLink(folder.resolve(name), ROOT.resolve(name).toRealPath());
    }
    Path presets = Files.createDirectories(folder.resolve("conf").resolve("preset"));
    for (String file : List.of("core.conf", "worker.conf")) {
      Files.copy(ROOT.resolve("conf").resolve(file), folder.resolve("conf").resolve(file));
    }

    Files.writeString(presets.resolve("demo.conf"), SMALL_PRESET);
    Files.writeString(presets.resolve("ptb-small.conf"), SMALL_PRESET);
    Files.copy(ROOT.resolve("examples/tune/tune.conf"), folder.resolve("tune.conf"));
    Files.move(SmallRuns.corpus(folder), folder.resolve("FOLDER"));
    Files.writeString(
        folder.resolve("book.txt"), Files.readString(folder.resolve("FOLDER/train.txt")).repeat(8));
  }

  @AfterEach
  void endNodes() throws InterruptedException {
    nodes.forEach(Process::destroy);
    for (Process node : nodes) {
      if (!node.waitFor(PATIENCE, SECONDS)) {
        node.destroyForcibly();
      }
    }
  }

  /** The contents of a document's code blocks whose language matches a regular expression. */
  private static List<String> blocks(Path document, String language) throws IOException {
    return Pattern.compile("(?ms)^ *```(?:" + language + ")\\R(.*?)^ *```")
        .matcher(Files.readString(document))
        .results()
        .map(block -> block.group(1))
        .toList();
  }

  /** The lines of a document's code blocks; a backslash continues a line. */
  private static List<String> commands(Path document, String language) throws IOException {
    return blocks(document, language).stream()
        .flatMap(block -> block.replaceAll("\\\\\\R", " ").lines())
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .toList();
  }

  private static List<String> runnableCommands(Path document) throws IOException {
    return commands(document, "sh").stream()
        .filter(
            line -> line.contains("./nas ") || line.contains("python3 ") || line.startsWith("cat "))
        .toList();
  }

  private void saveFiles(Path document) throws IOException {
    for (String block : blocks(document, "python|hocon")) {
      Matcher name = SAVED_AS.matcher(block);
      if (name.lookingAt()) {
        Files.writeString(folder.resolve(name.group(1)), block);
      }
    }
  }

  @Test
  void each_command_has_options_and_keys_that_exist() throws IOException {
    int keys = 0;
    for (Path document : Manual.pages(ROOT)) {
      saveFiles(document);
      for (String line : commands(document, "sh|shell")) {
        Matcher nas = NAS.matcher(line.replaceFirst(" #.*", ""));
        if (!nas.find()) {
          continue;
        }
        String[] words =
            WORD.matcher(nas.group(1))
                .results()
                .map(word -> word.group(1) == null ? word.group() : word.group(2))
                .toArray(String[]::new);
        // throws if an option is unknown
        ParseResult command = Nas.commandLine().parseArgs(words).subcommand();
        ConfigSources sources =
            new ConfigSources()
                .preset(command.matchedOptionValue("--preset", ConfigSources.DEFAULT_PRESET));
        // nas resume takes the user's own file, as a text
        if (command.<Object>matchedOptionValue("--config", "") instanceof Path file) {
          sources.file(folder.resolve(file));
        }
        List<String> assignments = command.matchedOptionValue("--set", List.of());
        assignments.forEach(sources::assignment);
        assertThatCode(sources::resolve).as("%s: %s", document, line).doesNotThrowAnyException();
        keys += assignments.size();
      }
    }
    assertThat(keys).as("keys in commands").isPositive();
  }

  @Test
  void each_configuration_example_is_valid() throws IOException {
    int examples = 0;
    for (Path document : Manual.pages(ROOT)) {
      for (String block : blocks(document, "hocon")) {
        Path file = Files.writeString(folder.resolve("example.conf"), block);
        assertThatCode(new ConfigSources().file(file)::resolve)
            .as("%s:%n%s", document, block)
            .doesNotThrowAnyException();
        examples++;
      }
    }
    assertThat(examples).isPositive();
  }

  @Test
  void each_key_in_the_text_exists() throws IOException {
    Config reference =
        ConfigFactory.parseFile(
                Path.of("..", "search", "src", "main", "resources", "reference.conf").toFile())
            .resolve()
            .getConfig("nas");
    for (Path document : Manual.pages(ROOT)) {
      List<String> unknown =
          DOTTED_NAME
              .matcher(Files.readString(document))
              .results()
              .filter(name -> reference.hasPath(name.group(2)))
              .map(name -> name.group(1))
              .filter(name -> !FILE_NAME.matcher(name).matches() && !reference.hasPath(name))
              .toList();
      assertThat(unknown).as("unknown keys in %s", document).isEmpty();
    }
  }

  @Test
  void each_class_of_the_internals_is_in_the_module_that_its_line_names() throws IOException {
    List<String> missing = new ArrayList<>();
    int names = 0;
    for (String line : Files.readAllLines(ROOT.resolve("docs/internals.md"))) {
      List<Path> modules =
          MODULE
              .matcher(line)
              .results()
              .map(module -> ROOT.resolve(module.group(1)).resolve("src/main/java"))
              .filter(Files::isDirectory)
              .toList();
      for (MatchResult name : CLASS.matcher(line).results().toList()) {
        names++;
        if (modules.size() != 1 || !declares(modules.get(0), name.group(1), name.group(2))) {
          missing.add(name.group() + " in " + modules);
        }
      }
    }
    assertThat(names).as("classes on the page").isPositive();
    assertThat(missing).isEmpty();
  }

  private static boolean declares(Path sources, String type, @Nullable String method)
      throws IOException {
    try (Stream<Path> files = Files.walk(sources)) {
      Optional<Path> source = files.filter(file -> file.endsWith(type + ".java")).findAny();
      return source.isPresent()
          && (method == null || Files.readString(source.get()).contains(" " + method + "("));
    }
  }

  @Tag("integration")
  @Test
  void the_tutorial_on_a_text_ends_with_a_score() throws Exception {
    Files.delete(folder.resolve("book.txt")); // the reader has none

    runAll(TEXT_TUTORIAL);

    assertThat(folder.resolve("runs/book/best/model.safetensors")).isNotEmptyFile();
    assertThat(folder.resolve("output.txt")).content().contains("bits per byte");
  }

  @Tag("integration")
  @Test
  void the_tutorial_on_pytorch_ends_with_predictions() throws Exception {
    runAll(PYTORCH_TUTORIAL);

    assertThat(folder.resolve("output.txt"))
        .content()
        .containsPattern("\\d+ of 397 digits are right");
  }

  @Tag("integration")
  @Test
  void the_tutorial_on_a_cluster_ends_with_a_fetched_model() throws Exception {
    runAll(CLUSTER_TUTORIAL);

    assertThat(folder.resolve("first/best/model.safetensors")).isNotEmptyFile();
  }

  @Tag("slow")
  @Test
  void the_guide_to_tuning_ends_with_a_result() throws Exception {
    assumeTrue(
        start("python3 --version", folder.resolve("version.txt")).waitFor() == 0, "needs Python");

    runAll(TUNE);

    assertThat(folder.resolve("runs/board/best/architecture.json")).content().contains("lr");
  }

  @Tag("slow")
  @Test
  void the_guide_to_supernets_ends_with_a_result() throws Exception {
    runAll(SUPERNET);

    assertThat(folder.resolve("runs/net/best/weights.safetensors")).isNotEmptyFile();
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("otherPagesWithCommands")
  void the_other_commands_succeed(Path document) throws Exception {
    runAll(document);
  }

  static List<Path> otherPagesWithCommands() throws IOException {
    List<Path> pages = new ArrayList<>();
    for (Path document : Manual.pages(ROOT)) {
      if (!List.of(TEXT_TUTORIAL, PYTORCH_TUTORIAL, CLUSTER_TUTORIAL, TUNE, SUPERNET)
              .contains(document)
          && !runnableCommands(document).isEmpty()) {
        pages.add(document);
      }
    }
    return pages;
  }

  private void runAll(Path document) throws Exception {
    List<String> lines = runnableCommands(document);
    assertThat(lines).isNotEmpty();
    saveFiles(document);
    for (String line : lines) {
      if (line.contains("digits.py") || line.contains("net.conf")) {
        assumeTrue(!PYTORCH.isEmpty(), "NAS_PYTORCH names no Python with PyTorch");
      } else if (line.contains("tune.conf")) {
        assumeTrue(
            start("python3 --version", folder.resolve("version.txt")).waitFor() == 0,
            "needs Python");
      }
      // The real preset is empty, so it does not override the settings of a study that continues.
      String settings = line.contains("nas study --run-id") ? "nas {}" : SMALL_PRESET;
      Path preset = folder.resolve("conf/preset/demo.conf");
      if (!Files.readString(preset).equals(settings)) { // a starting node may be reading it
        Files.writeString(preset, settings);
      }
      if (line.contains("runs/NAME")) {
        createUnfinishedRun();
      }
      Path output = folder.resolve("output.txt");
      Files.deleteIfExists(output);
      if (line.contains("nas node")) {
        nodes.add(start(line, output));
        if (line.contains("core.conf")) {
          awaitCore(output);
        }
        continue;
      }
      if (line.endsWith("# when all are over")) {
        await(line).atMost(PATIENCE, SECONDS).until(() -> start(line, output).waitFor() == 0);
        continue;
      }
      Process command = start(line.replace("nas web", "nas web --port 0"), output);
      if (line.endsWith("Ctrl-C after search-finished")) {
        try {
          await(line)
              .atMost(PATIENCE, SECONDS)
              .until(() -> Files.readString(output).contains("search-finished"));
        } finally {
          command.destroy();
        }
      }
      if (line.contains("nas top") || line.contains("nas web")) {
        await().atMost(PATIENCE, SECONDS).until(() -> Files.size(output) > 0);
        command.destroy();
      }
      boolean ended = command.waitFor(PATIENCE, SECONDS);
      command.destroyForcibly();
      assertThat(ended).as(line).isTrue();
      assertThat(command.exitValue()).as("%s%n%s", line, Files.readString(output)).isZero();
    }
  }

  /** Runs a shell command line. Nodes use free ports. */
  private Process start(String line, Path output) throws IOException {
    if (httpPort == 0) {
      httpPort = TestMachine.freePort();
    }
    ProcessBuilder builder =
        new ProcessBuilder("sh", "-c", line.contains("&&") ? line : "exec env " + line)
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    Map<String, String> environment = builder.environment();
    environment.put("JAVA_HOME", System.getProperty("java.home"));
    environment.put(
        "NAS_JAVA_OPTS",
        // the JVM finds the small presets first
        "-Xbootclasspath/a:%s -Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 %s"
            .formatted(folder.resolve("conf"), String.join(" ", ChildJvm.OPTIONS)));

    environment.put("NAS_HOME", folder.toString());
    environment.put("PYTHONPATH", folder.resolve("python").toString());
    environment.put("PYTHONDONTWRITEBYTECODE", "1");
    if (!PYTORCH.isEmpty()) {
      environment.put("PATH", Path.of(PYTORCH).getParent() + ":" + environment.get("PATH"));
    }
    environment.put("NAS_CORE", "http://127.0.0.1:" + httpPort);
    if (line.contains("core.conf")) {
      int port = TestMachine.freePort();
      seeds = "127.0.0.1:" + port;
      environment.put("NAS_PORT", Integer.toString(port));
      environment.put("NAS_WEIGHTS_PORT", Integer.toString(TestMachine.freePort()));
      environment.put("NAS_HTTP_PORT", Integer.toString(httpPort));
    }
    environment.put("NAS_SEEDS", seeds);
    return builder.start();
  }

  private void awaitCore(Path output) {
    HttpRequest ready =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + httpPort + "/ready")).build();
    HttpClient client = HttpClient.newHttpClient();
    await()
        .alias("a core node that logs to " + output)
        .atMost(PATIENCE, SECONDS)
        .ignoreExceptions()
        .until(
            () -> client.send(ready, HttpResponse.BodyHandlers.discarding()).statusCode() == 200);
  }

  /** Makes a run in {@code runs/NAME} that {@code --resume} accepts. */
  private void createUnfinishedRun() throws Exception {
    Path run = folder.resolve("runs").resolve("NAME");
    Path output = folder.resolve("output.txt");
    assertThat(start("rm -rf runs/NAME && ./nas run --run-id NAME", output).waitFor())
        .as(Files.readString(output))
        .isZero();
    Path facts = run.resolve("run.json");
    Files.writeString(
        facts, Files.readString(facts).replace("\"complete\" : true", "\"complete\" : false"));
  }
}
