package org.actornas.cluster.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.sun.net.httpserver.HttpServer;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.cluster.disk.RunsDisk;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.HostProtocol.Overview;
import org.actornas.protocol.HostProtocol.SearchStatus;
import org.actornas.protocol.cluster.NodeStatus;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Report;
import org.actornas.runs.results.TrainingPoint;
import org.actornas.search.TestMachine;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeMetricsTest {
  private static final Path CONF = Path.of("..", "conf");
  private static final String OPEN_METRICS = "application/openmetrics-text";

  private final NodeMetrics metrics = new NodeMetrics();
  private final LoggerContext logging = new LoggerContext();
  private Logger log;

  @BeforeEach
  void observe() {
    logging.setMDCAdapter(new LogbackMDCAdapter());
    metrics.events().setContext(logging);
    metrics.events().start();
    log = logging.getLogger("org.actornas");
    log.addAppender(metrics.events());
  }

  @AfterEach
  void stopLogging() {
    logging.stop();
  }

  private void logLease(int task) {
    LogEvent.LEASE_DONE.log(log, task, 1, "gpu-1", "train-shared", 1.5, 0.5, 6400, 4.2);
  }

  private void logProgress(String worker, double busy, Optional<Long> speed) {
    LogEvent.WORKER_PROGRESS.log(
        log, worker, "", 0, busy, speed, Optional.empty(), Optional.empty());
  }

  private void logPull() {
    LogEvent.WEIGHTS_TRANSFERRED.log(log, "10.0.0.1:25521", "pull", 4_000_000L, 0.03);
  }

  private String text(Optional<Overview> overview, String accept) {
    return metrics.page(overview, accept).content();
  }

  private static Overview overview() {
    return new Overview(
        List.of(
            new SearchStatus(
                "first",
                SearchStage.RUNNING,
                0,
                1,
                "",
                Optional.of(
                    new ControllerProtocol.Status(
                        new Standing(
                                3,
                                15,
                                "shared",
                                40,
                                160,
                                4.5,
                                10_000,
                                Objectives.PERPLEXITY,
                                Report.NamedNumber.all(
                                    Map.of(
                                        "mean_perplexity",
                                        120.0,
                                        "best_perplexity",
                                        80.0,
                                        "mean_reward",
                                        0.9,
                                        "baseline",
                                        0.8,
                                        "mean_entropy",
                                        33.0,
                                        "reconstruction_loss",
                                        1.4,
                                        "buffer_size",
                                        2000)))
                            .plus(
                                new TrainingPoint("1", 50, 200, 4.25, 0.003, 8000, Double.NaN, 12)
                                    .metrics()),
                        List.of(new WorkerStatus("gpu-1", "gpu:0", Optional.empty(), 12, "paused")),
                        "",
                        0,
                        0,
                        false)),
                60,
                600,
                "",
                false)),
        List.of(
            new NodeStatus(
                "gpu-1",
                "10.0.0.2:25520",
                List.of("gpu:0"),
                List.of("worker"),
                "up",
                true,
                9000,
                "first",
                false,
                "",
                Optional.empty(),
                0)));
  }

  @Test
  void leases_are_counted_from_the_log() {
    logLease(1);
    logLease(2);

    assertThat(text(Optional.empty(), ""))
        .contains(
            "actornas_events_total{event=\"lease-done\",level=\"debug\"} 2.0",
            "actornas_tokens_total{work=\"train-shared\",worker=\"gpu-1\"} 12800.0",
            "actornas_worker_busy_seconds_total{worker=\"gpu-1\"} 3.0",
            "actornas_worker_wait_seconds_total{worker=\"gpu-1\"} 1.0",
            "actornas_lease_seconds_bucket{work=\"train-shared\",le=\"2.56\"} 2",
            "jvm_memory_used_bytes")
        .doesNotContain("actornas_search");
  }

  @Test
  void a_worker_has_its_speed_and_busy_ratio_before_a_lease_ends_and_until_it_falls_silent() {
    logProgress("busy-1", 0.97, Optional.of(6000L));
    logProgress("idle-1", 0, Optional.empty());

    assertThat(text(Optional.empty(), ""))
        .contains(
            "actornas_worker_tokens_per_second{worker=\"busy-1\"} 6000.0",
            "actornas_worker_busy_ratio{worker=\"busy-1\"} 0.97",
            "actornas_worker_tokens_per_second{worker=\"idle-1\"} 0.0",
            "actornas_worker_busy_ratio{worker=\"idle-1\"} 0.0");

    EventMetrics events = (EventMetrics) metrics.events();
    events.forgetSilentWorkers(Instant.now().plusSeconds(31));
    assertThat(text(Optional.empty(), "")).contains("busy-1");
    events.forgetSilentWorkers(Instant.now().plusSeconds(60));
    assertThat(text(Optional.empty(), "")).doesNotContain("busy-1", "idle-1");
  }

  @Test
  void transfers_and_checkpoints_are_timed_from_the_log() {
    logPull();
    LogEvent.CHECKPOINT_WRITTEN.log(log, "manifest", 0.2);

    assertThat(text(Optional.empty(), ""))
        .contains(
            "actornas_transfer_seconds_bucket{request=\"pull\",le=\"0.016\"} 0",
            "actornas_transfer_seconds_bucket{request=\"pull\",le=\"0.032\"} 1",
            "actornas_transfer_bytes_sum{request=\"pull\"} 4000000.0",
            "actornas_checkpoint_seconds_bucket{le=\"0.16\"} 0",
            "actornas_checkpoint_seconds_bucket{le=\"0.32\"} 1");
    assertThat(metrics.transferredBytes()).isEqualTo(4_000_000);
  }

  @Test
  void only_the_last_search_has_a_result_and_its_architecture_stays_secret() {
    LogEvent.SEARCH_FINISHED.log(log, 41.5, "0 0 1", 60.0, "none", "none", Optional.empty());
    LogEvent.SEARCH_FINISHED.log(log, 40.5, "1 0 1", 60.0, "none", "none", Optional.empty());

    assertThat(text(Optional.empty(), ""))
        .contains("actornas_result_perplexity{run=\"\"} 40.5")
        .doesNotContain("41.5", "1 0 1");

    LogEvent.SEARCH_FINISHED.log(log, "none", "1 2", 60.0, 0.75, "{}", Optional.empty());
    assertThat(text(Optional.empty(), ""))
        .contains("actornas_result_reward{run=\"\"} 0.75")
        .doesNotContain("actornas_result_perplexity{");

    LogEvent.SEARCH_FINISHED.log(
        log,
        new Report.NamedNumber("error", 0.125),
        "2 2",
        60.0,
        Optional.empty(),
        "{}",
        Optional.empty());

    assertThat(text(Optional.empty(), ""))
        .contains("actornas_result_error{run=\"\"} 0.125")
        .doesNotContain("actornas_result_reward", "perplexity");
  }

  @Test
  void a_core_node_tells_the_state_of_the_search() {
    assertThat(text(Optional.of(overview()), OPEN_METRICS))
        .contains(
            "actornas_search_stage{run=\"first\",stage=\"running\"} 1.0",
            "actornas_search_stage{run=\"first\",stage=\"paused\"} 0.0",
            "actornas_search_phase_ratio{run=\"first\"} 0.25",
            "actornas_search_training_loss{run=\"first\"} 4.25",
            "actornas_search_training_minibatches{run=\"first\"} 50.0",
            "actornas_search_training_planned_minibatches{run=\"first\"} 200.0",
            "actornas_search_mean_perplexity{run=\"first\"} 120.0",
            "actornas_workers{run=\"first\",state=\"idle\"} 1.0",
            "actornas_node_tokens_per_second{node=\"gpu-1\"} 9000.0")
        .endsWith("# EOF\n");
  }

  @Test
  void only_searches_whose_turn_it_is_have_useful_workers() {
    assertThat(pageOf()).contains("\nactornas_useful_workers 0.0");
    assertThat(
            pageOf(
                search(SearchStage.PAUSED, 5),
                search(SearchStage.BROKEN, 5),
                search(SearchStage.FINISHED, 5)))
        .contains("\nactornas_useful_workers 0.0");
    assertThat(
            pageOf(
                search(SearchStage.RUNNING, 5),
                search(SearchStage.RUNNING, 2),
                search(SearchStage.QUEUED, 9)))
        .contains("\nactornas_useful_workers 7.0");
  }

  @Test
  void a_search_that_no_node_may_run_asks_for_one_worker() {
    SearchStatus waiting =
        new SearchStatus(
            "r",
            SearchStage.RUNNING,
            0,
            1,
            "",
            search(SearchStage.RUNNING, 200).status(),
            0,
            0,
            "",
            true);

    assertThat(pageOf(waiting)).contains("\nactornas_useful_workers 1.0");
  }

  @Test
  void a_search_can_use_one_worker_before_its_controller_reports() {
    SearchStatus starting =
        new SearchStatus("new", SearchStage.STARTING, 0, 1, "", Optional.empty(), 0, 0, "", false);

    assertThat(pageOf(starting, search(SearchStage.RUNNING, 0)))
        .contains("\nactornas_useful_workers 2.0");
  }

  private String pageOf(SearchStatus... searches) {
    return text(Optional.of(new Overview(List.of(searches), List.of())), "");
  }

  private static SearchStatus search(SearchStage stage, int useful) {
    Standing standing = new Standing(1, 1, "shared", 0, 1, 0, 0, Objectives.REWARD, List.of());
    ControllerProtocol.Status status =
        new ControllerProtocol.Status(
            standing,
            List.of(new WorkerStatus("a-1", "cpu", Optional.empty(), 0, "")),
            "",
            0,
            0,
            false,
            Optional.empty(),
            useful);
    return new SearchStatus(
        stage.label() + useful, stage, 0, 1, "", Optional.of(status), 0, 0, "", false);
  }

  @Test
  void a_scraper_that_prefers_protobuf_gets_text() {
    String protobuf =
        "application/vnd.google.protobuf;proto=io.prometheus.client.MetricFamily;encoding=delimited";

    assertThat(metrics.page(Optional.empty(), protobuf).contentType()).startsWith("text/plain");
    assertThat(text(Optional.empty(), protobuf + "," + OPEN_METRICS)).endsWith("# EOF\n");
  }

  @Test
  void the_count_of_an_event_begins_at_zero() {
    assertThat(text(Optional.empty(), ""))
        .contains("actornas_events_total{event=\"training-unstable\",level=\"warn\"} 0.0");
  }

  @Test
  void a_lost_node_is_unreachable_for_an_hour_or_until_it_is_back() {
    List.of("gpu-1", "gpu-2", "gpu-3").forEach(name -> LogEvent.NODE_LOST.log(log, name, "h:1"));
    LogEvent.NODE_LEFT.log(log, "gpu-3", "h:2");

    assertThat(text(Optional.of(overview()), ""))
        .contains("reachable{node=\"gpu-1\"} 1.0", "reachable{node=\"gpu-2\"} 0.0")
        .doesNotContain("gpu-3");
    Instant later = Instant.now().plus(Duration.ofMinutes(61));
    assertThat(((EventMetrics) metrics.events()).lostNodes(later)).isEmpty();
  }

  @Test
  void two_members_with_one_name_are_one_series() {
    NodeStatus node = overview().nodes().get(0);

    assertThat(text(Optional.of(new Overview(List.of(), List.of(node, node))), ""))
        .containsOnlyOnce("actornas_node_reachable{node=\"gpu-1\"} 1.0");
  }

  @Tag("integration")
  @Test
  void names_and_units_follow_the_conventions_of_prometheus(@TempDir Path folder) throws Exception {
    logLease(1);
    logProgress("gpu-1", 1, Optional.of(6000L));
    File page =
        Files.writeString(folder.resolve("page"), text(Optional.of(overview()), "")).toFile();
    Process check =
        new ProcessBuilder(program("promtool"), "check", "metrics")
            .redirectInput(page)
            .redirectErrorStream(true)
            .start();
    String said = new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

    assertThat(check.waitFor()).as(said).isZero();
  }

  @Tag("integration")
  @Test
  void only_a_training_that_should_advance_counts_as_stalled() throws Exception {
    Process check =
        new ProcessBuilder(
                program("promtool"), "test", "rules", "src/test/resources/stalled-training.yaml")
            .redirectErrorStream(true)
            .start();
    String said = new String(check.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(check.waitFor()).as(said).isZero();
  }

  @Tag("integration")
  @Test
  void dashboard_alerts_and_autoscaler_work_with_prometheus(@TempDir Path folder) throws Exception {
    String prometheus = program("prometheus");
    RunsDisk disk = new RunsDisk(folder, System::nanoTime);
    disk.probe();
    metrics.addDisk(disk);
    InetSocketAddress any = new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    HttpServer node = HttpServer.create(any, 0);
    node.createContext(
        "/metrics",
        exchange -> {
          logLease(1); // so that rates are not 0
          logProgress("gpu-1", 1, Optional.of(6000L));
          logProgress("idle-1", 0, Optional.empty());
          LogEvent.LEASE_LOST.log(log, 1, 1, "gpu-1", "it did not renew");
          LogEvent.CHECKPOINT_WRITTEN.log(log, "manifest", 0.2);
          logPull();
          NodeMetrics.Page page =
              metrics.page(
                  Optional.of(overview()), exchange.getRequestHeaders().getFirst("Accept"));
          exchange.getResponseHeaders().add("Content-Type", page.contentType());
          byte[] content = page.content().getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, content.length);
          exchange.getResponseBody().write(content);
          exchange.close();
        });
    node.start();
    Path config =
        Files.writeString(
            folder.resolve("prometheus.yml"),
            """
            global: {scrape_interval: 1s, evaluation_interval: 1s}
            rule_files: [%1$s]
            scrape_configs:
              - job_name: actor-nas
                static_configs:
                  - {targets: ["127.0.0.1:%2$d"], labels: {namespace: YOUR-NAMESPACE, pod: core-0}}
                  - {targets: ["127.0.0.1:%2$d"], labels: {namespace: YOUR-NAMESPACE, pod: core-1}}
                  - {targets: ["127.0.0.1:%2$d"], labels: {namespace: YOUR-NAMESPACE, pod: core-2}}
            """
                .formatted(
                    CONF.resolve("prometheus-alerts.yaml").toRealPath(),
                    node.getAddress().getPort()));
    int port = TestMachine.freePort();
    Process server =
        new ProcessBuilder(
                prometheus,
                "--enable-feature=native-histograms", // makes it ask for protobuf
                "--config.file=" + config,
                "--storage.tsdb.path=" + folder.resolve("data"),
                "--web.listen-address=127.0.0.1:" + port)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("log").toFile())
            .start();
    URI api = URI.create("http://127.0.0.1:" + port + "/api/v1/");
    JsonNode dashboard =
        new ObjectMapper().readTree(CONF.resolve("grafana-dashboard.json").toFile());
    List<String> queries =
        dashboard.findValues("expr").stream().map(JsonNode::asText).distinct().toList();
    String scaling =
        new YAMLMapper()
            .readTree(CONF.resolve("kubernetes-autoscaler/scaled-object.yaml").toFile())
            .at("/spec/triggers/0/metadata/query")
            .asText();
    try {
      assertThat(queries).hasSizeGreaterThan(10);
      Awaitility.await()
          .atMost(Duration.ofMinutes(1))
          .ignoreExceptions()
          .untilAsserted(
              () -> {
                for (String query : queries) {
                  JsonNode answer = ask(api, query);
                  assertThat(answer.at("/data/result")).as(query + ": " + answer).isNotEmpty();
                }
                assertThat(values(api, "count(actornas_useful_workers)")).containsExactly("3");
                assertThat(values(api, query(dashboard, "Tokens per second")))
                    .containsExactlyInAnyOrder("6000", "0");
                assertThat(values(api, query(dashboard, "Busy share of workers")))
                    .containsExactlyInAnyOrder("1", "0");
                assertThat(values(api, scaling)).containsExactly("1");
                assertThat(
                        values(
                            api,
                            "count(actornas_disk_free_bytes > 0 and actornas_disk_wait_seconds == 0)"))
                    .containsExactly("3");
                JsonNode rules = get(api.resolve("rules"));
                assertThat(rules.findValuesAsText("health")).hasSize(8).containsOnly("ok");
              });
    } finally {
      server.destroyForcibly().waitFor();
      node.stop(0);
    }
  }

  private static String query(JsonNode dashboard, String title) {
    return dashboard
        .path("panels")
        .valueStream()
        .filter(panel -> panel.path("title").asText().equals(title))
        .findFirst()
        .orElseThrow()
        .at("/targets/0/expr")
        .asText();
  }

  private static JsonNode ask(URI api, String query) throws IOException, InterruptedException {
    return get(api.resolve("query?query=" + URLEncoder.encode(query, StandardCharsets.UTF_8)));
  }

  private static List<String> values(URI api, String query)
      throws IOException, InterruptedException {
    return ask(api, query).findValues("value").stream().map(at -> at.path(1).asText()).toList();
  }

  private static JsonNode get(URI address) throws IOException, InterruptedException {
    String body =
        HttpClient.newHttpClient()
            .send(HttpRequest.newBuilder(address).build(), HttpResponse.BodyHandlers.ofString())
            .body();
    return new ObjectMapper().readTree(body);
  }

  /** Finds a program from Debian's prometheus package. Skips the test if it is missing. */
  private static String program(String name) {
    Optional<Path> found = TestMachine.program(name);
    assumeTrue(found.isPresent(), name + " is not on the PATH");
    return found.orElseThrow().toString();
  }
}
