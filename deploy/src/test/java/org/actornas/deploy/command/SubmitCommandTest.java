package org.actornas.deploy.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.search.Version;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.ResolvedConfig;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code nas submit} against a server that accepts every search. */
@Tag("integration")
class SubmitCommandTest {
  @TempDir Path folder;
  private final List<String> submitted = new ArrayList<>();
  private String status = "{\"message\":\"\"}";
  private HttpServer node;

  @BeforeEach
  void listen() throws IOException {
    node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.createContext(
        "/search",
        exchange -> {
          submitted.add(
              new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
          byte[] answer = "{\"message\":\"r1\"}".getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, answer.length);
          exchange.getResponseBody().write(answer);
          exchange.close();
        });
    node.createContext(
        "/status",
        exchange -> {
          byte[] answer = status.getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, answer.length);
          exchange.getResponseBody().write(answer);
          exchange.close();
        });
    node.start();
  }

  @AfterEach
  void stop() {
    node.stop(0);
  }

  private SmallSearch.Ended submit(String... options) {
    List<String> arguments = new ArrayList<>(List.of("submit"));
    arguments.addAll(List.of("--core", "http://127.0.0.1:" + node.getAddress().getPort()));
    arguments.addAll(List.of(options));
    return SmallSearch.plain(arguments.toArray(String[]::new));
  }

  @Test
  void data_that_is_missing_is_rejected_before_the_search_is_submitted() {
    SmallSearch.Ended ended =
        submit(
            "--set=evaluation.kind=command",
            "--set=evaluation.command=[true]",
            "--set=evaluation.data=[no-such-rows]");

    assertThat(ended.code()).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(ended.err()).contains("evaluation.data", "no-such-rows");
    assertThat(submitted).isEmpty();
  }

  @Test
  void a_further_training_of_a_run_that_only_the_cluster_has_names_the_way_to_a_copy() {
    SmallSearch.Ended ended = SmallSearch.plain("train", "only-there", "--submit");

    assertThat(ended.code()).isEqualTo(ExitCode.UNREADABLE_RUN.code());
    assertThat(ended.err()).contains("nas fetch only-there --as-run");
  }

  @Test
  void keys_of_nodes_in_a_file_are_not_submitted() throws Exception {
    Path file = folder.resolve("search.conf");
    Files.writeString(
        file,
        """
        nas.run { directory = "/elsewhere", id = r1, seed = 7 }
        nas.workers { count = 5, devices = ["gpu:0"], lease-timeout = 30 s }
        nas.cluster.name = mine
        nas.log.file-level = trace
        nas.tensorflow.intra-op-threads = 3
        """);

    assertThat(submit("--config", file.toString(), "--epochs", "3").code()).isZero();

    JsonNode body = JsonMapper.builder().build().readTree(submitted.get(0));
    assertThat(body.path("run").asText()).isEqualTo("r1");
    String text = body.path("config").asText();
    assertThat(text)
        .doesNotContain("elsewhere", " directory =", "devices", "count =", "log {", "op-threads =")
        .doesNotContain("cluster {", "gpu-math =")
        .contains("precision =");
    ResolvedConfig read = new ConfigSources().text(text, "what was submitted").resolve();
    assertThat(read.settings().evaluation().program().folders().start())
        .isEqualTo(Path.of("").toAbsolutePath());
    assertThat(read.settings().run().seed()).isEqualTo(7);
    assertThat(read.settings().search().epochs()).isEqualTo(3);
    assertThat(read.settings().workers().leaseTimeout()).hasSeconds(30);
    assertThat(read.searchText()).isEqualTo(text);
  }

  @Test
  void each_strategy_is_submitted_with_each_seed() throws Exception {
    assertThat(submit("--strategies", "random,enas", "--seeds", "1,2", "--run-id", "test").code())
        .isZero();

    List<String> names = new ArrayList<>();
    for (String search : submitted) {
      names.add(JsonMapper.builder().build().readTree(search).path("run").asText());
    }
    assertThat(names)
        .containsExactly("test-random-1", "test-enas-1", "test-random-2", "test-enas-2");
    assertThat(submitted.get(3)).contains("strategy = \\\"enas\\\"", "seed = 2");
  }

  @Test
  void a_variant_overrides_an_option_and_changes_what_follows_from_it() throws Exception {
    SmallSearch.Ended ended =
        submit(
            "--run-id=s", "--epochs=9", "--vary=search.epochs=1,2", "--vary=model.hidden-size=4,8");

    String text = JsonMapper.builder().build().readTree(submitted.get(3)).path("config").asText();
    ResolvedConfig last = new ConfigSources().text(text, "what was submitted").resolve();
    assertThat(last.settings().recipeName()).contains("fixed");
    assertThat(last.settings().search().epochs()).isEqualTo(2);
    assertThat(last.assigned("nas.from-scratch.hidden-size")).isEqualTo("8");
    assertThat(last.settings().study().name()).isEqualTo("s");
    assertThat(ended.out()).contains("nas report s --core http");
  }

  @Test
  void a_file_can_describe_a_study_whose_searches_then_repeat_only_themselves() throws Exception {
    assertThat(submit("--config=../examples/paper/laptop.conf").code()).isZero();

    assertThat(submitted).hasSize(40);
    String last = JsonMapper.builder().build().readTree(submitted.get(14)).path("config").asText();
    assertThat(last).contains("loss = \"recall\"", "seed = 3");
    Path file = Files.writeString(folder.resolve("config.conf"), last);
    assertThat(submit("--config=" + file).code()).isZero();
    assertThat(submitted).hasSize(41);
  }

  @Test
  void a_wrong_value_is_found_before_the_first_variant_is_submitted() {
    SmallSearch.Ended ended = submit("--vary=policy.temperature=1,hot");

    assertThat(ended.code()).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(submitted).isEmpty();
  }

  private void answerSearch(int... codes) {
    node.removeContext("/search");
    node.createContext(
        "/search",
        exchange -> {
          int code = codes[submitted.size()];
          submitted.add(exchange.getRequestHeaders().getFirst("Idempotency-Key"));
          byte[] answer =
              "{\"message\":\"%s\"}"
                  .formatted(code == 200 ? "r1" : "nas.study.vary: unknown key")
                  .getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(code, answer.length);
          exchange.getResponseBody().write(answer);
          exchange.close();
        });
  }

  @Test
  void the_same_request_is_repeated_while_the_cluster_reads_the_text() {
    answerSearch(202, 202, 200);

    assertThat(submit().out()).contains("search r1 is submitted");
    assertThat(submitted).hasSize(3).doesNotContainNull().containsOnly(submitted.get(0));
  }

  @Test
  void a_cluster_of_another_version_gets_no_search() {
    answerSearch(200);
    answer("/api/place", () -> "{\"version\":\"0.1 (commit abc)\"}");

    SmallSearch.Ended ended = submit();

    assertThat(ended.code()).isEqualTo(14);
    assertThat(ended.err()).contains("0.1 (commit abc)", Version.current(), "upgrade");
    assertThat(submitted).isEmpty();
  }

  @Test
  void a_search_that_cannot_begin_says_why() {
    status = "{\"message\":\"it waits for a worker node\"}";

    assertThat(submit().out().lines())
        .containsExactly(
            "search r1 is submitted; nas top r1 shows its progress", "it waits for a worker node");
  }

  @ParameterizedTest
  @CsvSource({
    "r1, finished, 0, nas fetch r1",
    "r1, stopped, 12, nas resume r1",
    "r1, failed, 5, the reason",
    "r2, finished, 11, no longer lists it"
  })
  void waiting_ends_as_the_search_does(String run, String stage, int code, String text) {
    status = statusOf(run, stage);

    SmallSearch.Ended ended = submit("--wait");

    assertThat(ended.code()).isEqualTo(code);
    assertThat(ended.out()).contains(text);
  }

  private void answer(String path, Supplier<String> json) {
    node.createContext(
        path,
        exchange -> {
          byte[] answer = json.get().getBytes(StandardCharsets.UTF_8);
          exchange.sendResponseHeaders(200, answer.length);
          exchange.getResponseBody().write(answer);
          exchange.close();
        });
  }

  @Test
  void a_node_that_cannot_work_is_named_once_while_a_user_follows_a_search_again() {
    String running =
        statusOf("r1", "running")
            .replace("]}", "],\"nodes\":[{\"name\":\"b\",\"failure\":\"no data\"}]}");
    node.removeContext("/status");
    answer(
        "/status", List.of(running, running, running, statusOf("r1", "finished")).iterator()::next);

    SmallSearch.Ended ended =
        SmallSearch.plain(
            "resume", "--wait", "--core=http://127.0.0.1:" + node.getAddress().getPort());

    assertThat(ended.code()).isZero();
    assertThat(ended.out()).containsOnlyOnce("node b cannot work: no data");
    assertThat(submitted).isEmpty();
  }

  @Test
  void with_the_cluster_in_the_environment_only_a_name_without_a_local_run_is_deleted_there()
      throws Exception {
    String mine = ClusterClient.USER + " at 10.0.0.7";
    answer(
        "/api/runs", () -> "{\"runs\":[{\"state\":\"finished\",\"submitter\":\"" + mine + "\"}]}");
    Path local = Files.createDirectories(folder.resolve("runs/both"));
    Files.createFile(local.resolve("config.conf"));
    Path fetched = Files.createDirectories(folder.resolve("far/best"));
    Map<String, String> cluster =
        Map.of("NAS_CORE", "http://127.0.0.1:" + node.getAddress().getPort());

    Process rm =
        SmallSearch.process(
            folder.resolve("output.txt"),
            List.of(),
            List.of("rm", "-y", "both", "far", "both"),
            folder,
            cluster);

    assertThat(rm.waitFor()).isZero();
    assertThat(submitted).containsExactly("{\"run\":\"far\"}");
    assertThat(local).doesNotExist();
    assertThat(fetched).exists();
  }

  @Test
  void a_signal_ends_the_waiting_but_not_the_search() throws Exception {
    status = statusOf("r1", "queued");
    Path output = Files.createFile(folder.resolve("output.txt"));
    String core = "--core=http://127.0.0.1:" + node.getAddress().getPort();
    Process waiting = SmallSearch.process(output, List.of("submit", "--wait", core));
    try {
      Awaitility.await()
          .atMost(Duration.ofMinutes(1))
          .until(() -> Files.readString(output), text -> text.contains("r1: queued; the reason"));
    } finally {
      waiting.destroy();
    }

    assertThat(waiting.waitFor()).isEqualTo(ExitCode.TERMINATED.code());
    assertThat(output).content().contains("search r1 continues on the cluster", "nas stop r1");
    assertThat(submitted).as("the requests that change something").hasSize(1);
  }

  private static String statusOf(String run, String stage) {
    String search =
        "\"run\":\"%s\",\"stage\":\"%s\",\"message\":\"the reason\"".formatted(run, stage);
    return "{%s,\"searches\":[{%s}]}".formatted(search, search);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--workers", "--out"})
  void options_for_one_machine_are_rejected(String option) {
    SmallSearch.Ended ended = submit(option, "2");

    assertThat(ended.code()).isEqualTo(ExitCode.USAGE.code());
    assertThat(ended.err()).contains("submit takes no " + option, "node sets");
    assertThat(submitted).isEmpty();
    assertThat(SmallSearch.plain("submit", "--help").out())
        .contains("--epochs=N")
        .doesNotContain(option + "=");
  }

  @Test
  void keys_of_nodes_in_options_are_rejected() {
    SmallSearch.Ended ended =
        submit(
            "--set=workers.count=2",
            "--set=nas.cluster.http.port=1",
            "--set=run.directory=/elsewhere",
            "--set=workers.lease-timeout=9 s",
            "--set=akka.loglevel=INFO");

    assertThat(ended.code()).isEqualTo(ExitCode.CONFIGURATION.code());
    assertThat(ended.err())
        .contains("4 errors", "nas.workers.count", "nas.cluster.http.port", "nas.run.directory")
        .contains("akka.loglevel", "each node of a cluster sets this key")
        .doesNotContain("lease-timeout");
    assertThat(submitted).isEmpty();
  }

  @Test
  void a_model_is_sized_for_the_announced_workers_and_the_smallest_card() {
    assertThat(submit("--time=1h").err()).contains("sized for 2 CPU cores", "--expect-workers N");
    assertThat(submit("--time=1h", "--expect-workers=8", "--expect-gpu-memory=16").err())
        .contains("sized for 8 GPUs", "has 16.0 GiB")
        .doesNotContain("--expect-");

    status =
        """
        {"nodes": [{"reachable": true, "devices": ["gpu:0"], "gpu_bytes_per_worker": 8589934592}]}
        """;

    assertThat(submit("--time=1h", "--expect-workers=4", "--expect-gpu-memory=16").err())
        .contains("sized for 4 GPUs", "has 8.0 GiB");
  }

  @Test
  void impossible_workers_cannot_be_announced() {
    assertThat(submit("--expect-workers=0").err()).contains("--expect-workers is 0. It must be");
    assertThat(submit("--expect-gpu-memory=NaN").code()).isEqualTo(ExitCode.USAGE.code());
    assertThat(submitted).isEmpty();
  }

  @Test
  void a_text_as_the_argument_submits_the_search_of_the_long_form() {
    assertThat(submit("glosses").code()).isZero();
    assertThat(submit("--text=glosses", "--recipe=one-stage").code()).isZero();

    assertThat(submitted.get(0)).isEqualTo(submitted.get(1));
  }
}
