package org.actornas.deploy.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.search.SmallRuns;
import org.actornas.search.TestMachine;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The logs of a cluster say who did what, when, how fast and in which search. */
@Tag("slow")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ClusterLogTest {
  /** The path is relative to the module's folder, where Surefire runs the tests. */
  private static final Path DOCUMENT = Path.of("..", "docs", "logs.md");

  private static final ClusterSearch SEARCH =
      new ClusterSearch(
          2, List.of("weights.momentum = never")); // or else it may warn of a rising loss
  private static final List<String> SEARCHES = List.of("first", "second");
  private static final JsonMapper JSON = JsonMapper.builder().build();

  @RegisterExtension private final TestCluster cluster = new TestCluster();

  @Test
  void the_queries_of_the_documentation_answer_from_the_logs_of_two_searches() throws Exception {
    assumeTrue(TestMachine.program("jq").isPresent(), "jq is not on the PATH");
    NodeProcess core = cluster.start(2);
    ClusterClient client = TestCluster.client(core);
    for (String run : SEARCHES) {
      client.submit(run, SEARCH.config(cluster.folder()), 0, 1);
      client.command("pause", "");
      client.command("resume", "");
      cluster.awaitStatus(
          run + " has finished",
          now -> now.path("run").asText().equals(run) && TestCluster.stage(now).equals("finished"));
    }
    collectLogs();
    requireExample(core.http().orElseThrow());

    requireContext();
    List<String> queries = queries();
    assertThat(queries).hasSize(5);
    String user = "nas (" + System.getProperty("user.name") + ") at 127.0.0.1";
    assertThat(answer(queries.get(0)))
        .extracting(row -> row.subList(1, 4))
        .containsExactly(
            List.of(user, "submit", "first"),
            List.of(user, "pause", "first is paused"),
            List.of(user, "resume", "first is resumed"),
            List.of(user, "submit", "second"),
            List.of(user, "pause", "second is paused"),
            List.of(user, "resume", "second is resumed"));
    List<List<String>> tasks = answer(queries.get(1));
    assertThat(tasks).extracting(row -> row.get(3)).contains("train-shared", "evaluate", "score");
    List<List<String>> workers = answer(queries.get(2));
    assertThat(workers)
        .extracting(row -> row.subList(0, 2))
        .containsExactly(
            List.of("first", "worker-1-1"),
            List.of("first", "worker-2-1"),
            List.of("second", "worker-1-1"),
            List.of("second", "worker-2-1"));
    assertThat(workers.stream().mapToInt(row -> Integer.parseInt(row.get(2))).sum())
        .isEqualTo(tasks.size());
    assertThat(workers)
        .allSatisfy(row -> assertThat(Double.parseDouble(row.get(3))).isGreaterThan(10))
        .allSatisfy(row -> assertThat(Double.parseDouble(row.get(4))).isBetween(0.0, 1.0));
    assertThat(answer(queries.get(3))).hasSize(2 * SmallRuns.CANDIDATES);
    assertThat(answer(queries.get(4)))
        .as("the only warning is that the text repeats itself, once in each search")
        .hasSameSizeAs(SEARCHES)
        .allMatch(row -> row.contains("text-doubtful"));
  }

  /** Runs the example of the HTTP API, which submits a search and waits for its end. */
  private void requireExample(URI core) throws Exception {
    Path config = cluster.folder().resolve("search.conf");
    Files.writeString(config, SEARCH.config(cluster.folder()));
    Path token = cluster.folder().resolve("token");
    Files.writeString(token, TestCluster.TOKEN);
    Process example =
        new ProcessBuilder(
                "python3",
                Path.of("..", "examples", "submit_search.py").toAbsolutePath().toString(),
                "--core=" + core,
                "--token-file=" + token,
                "--run=third",
                config.toString())
            .redirectErrorStream(true)
            .start();
    List<String> lines = example.inputReader().lines().toList();
    assertThat(example.waitFor()).as(String.join("\n", lines)).isZero();
    assertThat(lines).startsWith("submitted third").hasSize(1 + 2 + 1);
    assertThat(lines.get(3)).matches("best cell: [0-9 ]+, perplexity [0-9.]+");
  }

  /** Puts all logs where the documentation expects them. */
  private void collectLogs() throws IOException {
    Path logs = Files.createDirectories(cluster.folder().resolve("cluster").resolve("logs"));
    for (String node : List.of("core-1", "worker-1", "worker-2")) {
      String name = node + ".jsonl";
      Files.copy(cluster.folder().resolve(node).resolve("logs").resolve(name), logs.resolve(name));
    }
  }

  /**
   * Checks that the log events of a search name their run, and that the fields {@code epoch} and
   * {@code task} are always integers.
   */
  private void requireContext() throws IOException {
    Set<String> without = new TreeSet<>();
    for (JsonNode line : lines()) {
      assertThat(line.path("logger").asText()).doesNotContain("$$");
      for (String number : List.of("epoch", "task")) {
        assertThat(line.path(number).isMissingNode() || line.path(number).isInt())
            .as(line.toString())
            .isTrue();
      }
      if (line.has("event") && !SEARCHES.contains(line.path("run").asText())) {
        without.add(line.path("event").asText());
      }
    }
    assertThat(without)
        .as("events without a search")
        .isSubsetOf(
            "node-started",
            "node-joined",
            "node-alone",
            "page-served",
            "devices-found",
            "command-answered");
  }

  private List<JsonNode> lines() throws IOException {
    List<JsonNode> lines = new ArrayList<>();
    try (Stream<Path> logs = Files.list(cluster.folder().resolve("cluster").resolve("logs"))) {
      for (Path log : logs.toList()) {
        for (String line : Files.readAllLines(log)) {
          lines.add(JSON.readTree(line));
        }
      }
    }
    return lines;
  }

  private static List<String> queries() throws IOException {
    return Files.readAllLines(DOCUMENT).stream().filter(line -> line.startsWith("jq ")).toList();
  }

  /** Runs a documented query in a shell. Returns the output rows, split into columns. */
  private List<List<String>> answer(String query) throws Exception {
    Path errors = cluster.folder().resolve("jq.txt");
    Process shell =
        new ProcessBuilder("bash", "-o", "pipefail", "-c", query)
            .directory(cluster.folder().toFile())
            .redirectError(errors.toFile())
            .start();
    List<List<String>> rows;
    try (Stream<String> output = shell.inputReader().lines()) {
      rows = output.map(row -> List.of(row.split("\t", -1))).toList();
    }
    assertThat(shell.waitFor()).as(query + "\n" + Files.readString(errors)).isZero();
    return rows;
  }
}
