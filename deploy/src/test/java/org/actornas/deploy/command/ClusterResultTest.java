package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.typesafe.config.ConfigFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.actornas.cluster.ClusterNode;
import org.actornas.cluster.NodeParts;
import org.actornas.cluster.log.LogOutbox;
import org.actornas.cluster.metrics.NodeMetrics;
import org.actornas.deploy.cluster.ClusterSearch;
import org.actornas.search.TestMachine;
import org.actornas.search.Version;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.kept.KeptTrials;
import org.actornas.search.lifecycle.LatestModel;
import org.actornas.search.local.LocalSearch;
import org.actornas.web.RunPages;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the commands that get a result from a cluster, with a real node in this process. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("integration")
class ClusterResultTest {
  private static final ClusterSearch SEARCH = new ClusterSearch(3);

  @TempDir private Path folder;
  private final ExecutorService terminals = Executors.newCachedThreadPool();
  private final Console console = new Console();
  private int http;
  private ClusterNode node;

  @BeforeEach
  void start() throws Exception {
    http = TestMachine.freePort();
    Files.writeString(folder.resolve("search.conf"), SEARCH.config(folder));
    node = node("core"); // without a worker, no search can finish too early
  }

  @AfterEach
  void end() throws Exception {
    terminals.shutdownNow();
    endNode();
  }

  @Test
  void a_stopped_search_can_be_fetched_and_goes_on_where_it_was() throws Exception {
    endNode();
    node = node("core,worker");
    Files.writeString(folder.resolve("search.conf"), new ClusterSearch(10_000).config(folder));
    Path epochs = folder.resolve("runs/long/epochs.csv");
    Future<Integer> waiting = submitAndWait("long");
    awaitMoreLines(epochs, 1);

    assertThat(nas("stop", "long").code()).isZero();
    assertThat(waiting.get()).isEqualTo(ExitCode.SEARCH_STOPPED.code());
    assertThat(nas("fetch", "long", "--out=" + folder.resolve("early")).code()).isZero();
    List<String> before = Files.readAllLines(epochs);
    assertThat(nas("resume", "long").out()).contains("long is resumed");

    awaitMoreLines(epochs, before.size());
    assertThat(Files.readAllLines(epochs).subList(0, before.size())).isEqualTo(before);
  }

  @Test
  void the_model_can_be_fetched_and_used_while_it_trains_and_after_a_stop() throws Exception {
    endNode();
    node = node("core,worker");
    List<String> finals =
        List.of(
            "finals { budget = 1, candidates = 1, minibatches = 1000000, minibatches-per-lease = 500 }",
            "from-scratch.epochs = 100000");
    Files.writeString(folder.resolve("search.conf"), new ClusterSearch(1, finals).config(folder));
    Future<Integer> waiting = submitAndWait("long");

    await()
        .atMost(2, TimeUnit.MINUTES)
        .until(
            () -> nas("fetch", "long", "--latest", "--out=" + folder.resolve("early")).code() == 0);
    assertThat(nas("fetch", "long").err()).contains("--latest");
    assertThat(nas("stop", "long").code()).isZero();
    assertThat(waiting.get()).isEqualTo(ExitCode.SEARCH_STOPPED.code());

    assertThat(nas("fetch", "long", "--out=" + folder.resolve("late")).out())
        .contains("The training is unfinished", "nas resume long");
    for (String model : List.of("early", "late", "runs/long")) {
      SmallSearch.Ended written = SmallSearch.plain("generate", folder.resolve(model).toString());
      assertThat(written.code()).isZero();
      assertThat(written.err()).contains("note: The training is unfinished");
    }
  }

  @Test
  void the_log_of_a_search_comes_from_the_core_node_or_from_its_files() throws Exception {
    submit("first", 0);
    String line = "{\"time\":\"%s\",\"level\":\"info\",\"event\":\"%s\",\"run\":\"%s\"}";
    Instant now = Instant.now();
    Files.write(
        Files.createDirectories(folder.resolve("cluster/logs")).resolve("core.jsonl"),
        List.of(
            line.formatted(now.minusSeconds(600), "search-over", "first"), // of a deleted search
            line.formatted(now.plusMillis(1), "search-accepted", "first"),
            line.formatted(now.plusMillis(2), "search-led", "first"),
            line.formatted(now.plusMillis(2), "lease-done", "first").replace("info", "debug"),
            line.formatted(now.plusMillis(3), "search-over", "other")));

    Files.createDirectories(folder.resolve("runs/first/logs")); // as nas train does
    assertThat(nas("logs", "first").out()).containsSubsequence("accepted", "led").hasLineCount(2);
    assertThat(nas("logs", "runs/first", "--event=lease-done").out()).hasLineCount(1);
    assertThat(nas("logs", "-n1").out()).contains("search-over").hasLineCount(1);
    assertThat(nas("logs", "unknown").code()).isEqualTo(ExitCode.CLUSTER_REJECTED.code());

    Path output = folder.resolve("output.txt");
    Process logs =
        SmallSearch.process(output, List.of(), List.of("logs", "first"), folder, Map.of());
    assertThat(logs.waitFor()).isZero();
    assertThat(Files.readString(output)).contains("search-led").doesNotContain("search-over");
  }

  @Test
  void the_list_of_runs_agrees_with_the_queue() throws Exception {
    Files.writeString(folder.resolve("search.conf"), new ClusterSearch(10_000).config(folder));
    submit("first", 0);
    awaitStates("first +(waiting|queued)");
    endNode();
    node = node("core,worker");
    awaitStates("first +running");
    submit("urgent", 1);
    submit("last", 0);
    awaitStates("urgent +running", "first +queued", "last +queued");

    assertThat(nas("stop", "urgent").code()).isZero();
    awaitStates("first +running", "last +queued");
  }

  @Test
  void a_search_with_two_objectives_counts_its_trials_and_delivers_its_front() throws Exception {
    Files.writeString(
        folder.resolve("search.conf"),
        """
        nas {
          search-space.decisions = [{ name = size, min = 1, max = 3 }]
          objectives = [{ name = acc, goal = max }, { name = ms, goal = min }]
          evaluation { kind = command, command = [echo, "acc={size}", "ms={size}"] }
          budget.evaluations = 3
          run.strategy = random
        }
        """);
    Future<Integer> waiting = submitAndWait("two");
    awaitOutput(", trials 0");
    endNode();
    node = node("core,worker");

    assertThat(waiting.get()).isZero();
    assertThat(console.out()).contains("pareto.csv has the whole Pareto front");
    assertThat(nas("fetch", "two", "--out=" + folder.resolve("got")).out()).contains("pareto.csv");
    assertThat(folder.resolve("got/pareto.csv"))
        .hasSameBinaryContentAs(folder.resolve("runs/two/pareto.csv"));
  }

  @Test
  void a_waiting_user_sees_budget_failures_and_summary_also_after_an_extension() throws Exception {
    endNode();
    node = node("core,worker");
    Path gate = folder.resolve("gate");
    Files.writeString(
        folder.resolve("train.sh"),
        """
        case ${PWD##*/} in
          [1-5]) echo "no memory for $1" >&2; exit 1;;
          6) until [ -e '%s' ]; do sleep 0.1; done;;
        esac
        echo '{"loss": 2}'
        """
            .formatted(gate));
    Files.writeString(
        folder.resolve("search.conf"),
        """
        nas {
          search-space.decisions = [{ name = size, min = 1, max = 99 }]
          evaluation { kind = command, command = [sh, train.sh, "{size}"], attempts = 1 }
          budget.evaluations = 7
          run { strategy = random, start-directory = "%s" }
        }
        """
            .formatted(folder));

    Future<Integer> waiting = submitAndWait("r");
    awaitOutput("trials 6, 85 % of the budget, best loss 2");
    awaitOutput(", 5 failed");
    Files.createFile(gate);

    assertThat(waiting.get()).isZero();
    assertThat(console.out().lines().filter(line -> line.contains("of r failed on")))
        .hasSize(3)
        .allMatch(line -> line.contains("(evaluations/") && line.contains("no memory"));
    assertThat(console.out())
        .containsSubsequence(
            "nas logs r --trial", "More failures", "Search finished", "5 of 7", "nas fetch r");
    assertThat(nas("resume", "r", "--evaluations=8", "--wait").out())
        .contains("r is resumed", "8 trials")
        .doesNotContain("failed on");
  }

  private void awaitStates(String... rows) {
    String runs = folder.resolve("runs").toString();
    for (String row : rows) {
      await()
          .atMost(1, TimeUnit.MINUTES)
          .untilAsserted(
              () -> {
                assertThat(nas("queue").out()).containsPattern(row);
                assertThat(SmallSearch.plain("ls", runs).out()).containsPattern(row);
              });
    }
  }

  private void submit(String run, int priority) {
    String config = "--config=" + folder.resolve("search.conf");
    assertThat(nas("submit", config, "--run-id=" + run, "--priority=" + priority).code()).isZero();
  }

  private static void awaitMoreLines(Path file, int lines) {
    await()
        .atMost(2, TimeUnit.MINUTES)
        .until(() -> Files.exists(file) && Files.readAllLines(file).size() > lines);
  }

  @Test
  void a_stopped_search_and_a_waiting_user_get_their_results_after_a_restart() throws Exception {
    Path run = folder.resolve("runs/first");
    Future<Integer> first = submitAndWait("first");
    awaitOutput("search first is submitted");
    assertThat(nas("stop", "first").code()).isZero();
    assertThat(first.get()).isEqualTo(ExitCode.SEARCH_STOPPED.code());

    Future<Integer> second = submitAndWait("second");
    awaitOutput("search second is submitted");
    endNode();
    awaitOutput("the cluster does not answer");
    node = node("core,worker");
    assertThat(second.get()).isZero();
    assertThat(console.out())
        .containsSubsequence(
            "search first: stopped",
            "nas resume first --core http://127.0.0.1:" + http,
            "search second: finished",
            "Perplexity of the whole validation split",
            "nas fetch second --core http://127.0.0.1:" + http);

    assertThat(nas("resume", "first").out()).contains("first is resumed");
    await()
        .atMost(2, TimeUnit.MINUTES)
        .until(() -> nas("top", "first").out(), out -> out.contains("search first: finished"));
    SEARCH.requireWhole(run);
    assertThat(nas("fetch", "first", "--out=" + folder.resolve("late")).code()).isZero();
    assertThat(folder.resolve("late/architecture.json"))
        .hasSameBinaryContentAs(run.resolve("best/architecture.json"));
    assertThat(nas("resume", "first").err()).contains("is complete", "--epochs with more than 3");
  }

  private Future<Integer> submitAndWait(String run) {
    String[] arguments =
        onCluster("submit", "--wait", "--run-id", run, "--config=" + folder.resolve("search.conf"));
    return terminals.submit(() -> console.run(new LocalSearch(), arguments));
  }

  private void awaitOutput(String text) {
    await().atMost(1, TimeUnit.MINUTES).until(console::out, out -> out.contains(text));
  }

  private SmallSearch.Ended nas(String... arguments) {
    return SmallSearch.plain(onCluster(arguments));
  }

  private String[] onCluster(String... arguments) {
    List<String> all = new ArrayList<>(List.of(arguments));
    all.add("--core=http://127.0.0.1:" + http);
    all.add("--token-file=" + folder.resolve("node/http-token"));
    return all.toArray(String[]::new);
  }

  private ClusterNode node(String roles) throws Exception {
    int port = TestMachine.freePort();
    Path runs = folder.resolve("runs");
    ConfigSources sources = new ConfigSources();
    List.of(
            "run.directory=" + runs,
            "cluster.roles=" + roles,
            "cluster.directory=" + Files.createDirectories(folder.resolve("node")),
            "cluster.port=" + port,
            "cluster.seeds=127.0.0.1:" + port,
            "cluster.weights-port=0",
            "cluster.allow-programs=true",
            "cluster.http.port=" + http)
        .forEach(sources::assignment);
    Path logs = folder.resolve("cluster/logs");
    RunPages.Place place = new RunPages.Place(runs.toString(), Version.current(), true);
    ClusterNode started =
        ClusterNode.start(
            sources.resolve().settings(),
            "node",
            ConfigFactory.empty(),
            "code",
            new NodeParts(new NodeMetrics(), new LogOutbox(), new KeptTrials()),
            system -> new RunPages(system, runs, logs, place, LatestModel::of).route());
    await().atMost(1, TimeUnit.MINUTES).until(() -> nas("status").code() == 0);
    return started;
  }

  private void endNode() throws Exception {
    node.end();
    var _ = node.await();
  }
}
