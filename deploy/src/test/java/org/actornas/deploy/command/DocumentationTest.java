package org.actornas.deploy.command;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.actornas.deploy.TestMachine;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs the documented commands verbatim, in a distribution with small presets and a small corpus.
 * The test creates the placeholder folders {@code FOLDER} and {@code runs/NAME}.
 */
class DocumentationTest {
  private static final Path ROOT = Path.of("..");
  private static final int PATIENCE = 180;
  private static final int STUDY_PATIENCE = 900;
  private static final Pattern BLOCK = Pattern.compile("(?ms)^ *```sh\\R(.*?)^ *```");
  private static final Pattern LINK = Pattern.compile("\\]\\(([^)#:]+)(#[^)]*)?\\)");
  private static final Pattern WORD = Pattern.compile("\"([^\"]*)\"|(\\S+)");

  /** Matches commands that need a GPU, other machines or the source tree. */
  private static final Pattern ELSEWHERE =
      Pattern.compile("gpu:|\\.example|^export |mvnw|benchmarks/run|jq ");

  @TempDir private Path folder;
  private final List<Process> nodes = new ArrayList<>();
  private int httpPort;
  private String seeds = "";

  @BeforeEach
  void install() throws IOException {
    StartScript.in(folder);
    Files.createSymbolicLink(folder.resolve("nas"), Path.of("bin", "nas"));
    Files.createSymbolicLink(folder.resolve("examples"), ROOT.resolve("examples").toRealPath());
    Path presets = Files.createDirectories(folder.resolve("conf").resolve("preset"));
    for (String file : List.of("core.conf", "worker.conf")) {
      Files.copy(ROOT.resolve("conf").resolve(file), folder.resolve("conf").resolve(file));
    }
    String small =
        "nas {\n%s\ncorpus.path = FOLDER\n}\n".formatted(String.join("\n", SmallSearch.settings()));
    Files.writeString(presets.resolve("demo.conf"), small);
    Files.writeString(presets.resolve("ptb-small.conf"), small);
    Files.move(SmallSearch.corpus(folder), folder.resolve("FOLDER"));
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

  private static List<Path> documents() throws IOException {
    try (Stream<Path> docs = Files.list(ROOT.resolve("docs"))) {
      return Stream.concat(
              Stream.of(ROOT.resolve("README.md"), ROOT.resolve("CONTRIBUTING.md")),
              docs.filter(file -> file.toString().endsWith(".md")))
          .sorted()
          .toList();
    }
  }

  /** The lines of a document's examples; a backslash continues a line. */
  private static List<String> commands(Path document) throws IOException {
    return BLOCK
        .matcher(Files.readString(document))
        .results()
        .flatMap(block -> block.group(1).replaceAll("\\\\\\R", " ").lines())
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .toList();
  }

  @Test
  void each_command_has_options_and_keys_that_exist() throws IOException {
    int checked = 0;
    for (Path document : documents()) {
      for (String line : commands(document)) {
        int start = line.indexOf("nas ");
        if (start < 0 || line.contains("kubectl") || line.contains("mvnw")) {
          continue;
        }
        List<String> words =
            WORD.matcher(line.substring(start + 4).replaceFirst(" #.*", ""))
                .results()
                .map(word -> word.group(1) == null ? word.group(2) : word.group(1))
                .toList();
        assertThat(Nas.commandLine().parseArgs(words.toArray(String[]::new)).errors())
            .as(line)
            .isEmpty();
        checked++;
      }
    }
    assertThat(checked).isGreaterThan(30);
  }

  @Test
  void each_link_leads_to_a_file_and_a_heading() throws IOException {
    for (Path document : documents()) {
      for (MatchResult link : LINK.matcher(Files.readString(document)).results().toList()) {
        Path target = document.resolveSibling(link.group(1)).normalize();
        assertThat(target).as("%s: %s", document, link.group()).exists();
        if (link.group(2) != null) {
          assertThat(headings(target)).as(document.toString()).contains(link.group(2));
        }
      }
    }
  }

  /** The anchors of a document's headings, as GitHub names them. */
  private static List<String> headings(Path document) throws IOException {
    return Files.readAllLines(document).stream()
        .filter(line -> line.matches("#+ .*"))
        .map(line -> line.replaceFirst("#+ ", "").toLowerCase(Locale.ROOT))
        .map(line -> "#" + line.replaceAll("[^a-z0-9 _-]", "").replace(' ', '-'))
        .toList();
  }

  @ParameterizedTest
  @ValueSource(strings = {"README.md", "docs/first-search.md"})
  void the_commands_for_newcomers_succeed(String document) throws Exception {
    runAll(document);
  }

  @Tag("slow")
  @ParameterizedTest
  @ValueSource(
      strings = {
        "docs/how-to.md",
        "docs/cluster.md",
        "docs/certificates.md",
        "docs/study.md",
        "docs/tune.md",
        "docs/reconstruction.md"
      })
  void the_other_commands_succeed(String document) throws Exception {
    runAll(document);
  }

  private void runAll(String document) throws Exception {
    for (String line : commands(ROOT.resolve(document))) {
      if (ELSEWHERE.matcher(line).find()) {
        continue;
      }
      if (line.contains("runs/NAME")) {
        createRun(!line.contains("--resume"));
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
      Process command = start(line, output);
      if (line.contains("nas top")) {
        await().atMost(PATIENCE, SECONDS).until(() -> Files.size(output) > 0);
        command.destroy();
      }
      boolean ended =
          command.waitFor(line.contains("nas study") ? STUDY_PATIENCE : PATIENCE, SECONDS);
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
        "-Xbootclasspath/a:%s -Xmx512m -XX:+UseSerialGC -XX:TieredStopAtLevel=1"
            .formatted(folder.resolve("conf")));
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

  /** Makes a new run in {@code runs/NAME}. */
  private void createRun(boolean complete) throws Exception {
    Path run = folder.resolve("runs").resolve("NAME");
    Path output = folder.resolve("output.txt");
    assertThat(start("rm -rf runs/NAME && ./nas run --run-id NAME", output).waitFor())
        .as(Files.readString(output))
        .isZero();
    if (!complete) {
      Path facts = run.resolve("run.json");
      Files.writeString(
          facts, Files.readString(facts).replace("\"complete\" : true", "\"complete\" : false"));
    }
  }
}
