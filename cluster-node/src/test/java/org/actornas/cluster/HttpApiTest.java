package org.actornas.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.http.javadsl.Http;
import akka.http.javadsl.server.Directives;
import com.typesafe.config.ConfigFactory;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.actornas.cluster.disk.RunsDisk;
import org.actornas.cluster.metrics.NodeMetrics;
import org.actornas.protocol.HostProtocol;
import org.actornas.protocol.HostProtocol.Answered;
import org.actornas.protocol.HostProtocol.Overview;
import org.actornas.protocol.HostProtocol.SearchStatus;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.web.AccessToken;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HttpApiTest {
  private static final String TOKEN = "0123456789abcdef";
  private static ActorTestKit kit;

  private final HttpClient http = HttpClient.newHttpClient();
  private Optional<String> outside = Optional.empty();
  private TestProbe<HostProtocol> host;
  private final AtomicLong now = new AtomicLong();
  private final RunsDisk disk = new RunsDisk(Path.of("/runs"), now::get);
  private URI node;
  private URI nodeWithoutToken;

  @BeforeAll
  static void startActors() {
    kit = ActorTestKit.create(ConfigFactory.load("local-akka"));
  }

  @AfterAll
  static void stopActors() {
    kit.shutdownTestKit();
  }

  @BeforeEach
  void listen() {
    host = kit.createTestProbe();
    node = listen(Optional.of(new AccessToken(TOKEN)));
    nodeWithoutToken = listen(Optional.empty());
  }

  @AfterEach
  void closeProbe() {
    host.stop();
  }

  private URI listen(Optional<AccessToken> token) {
    int port =
        Http.get(kit.system())
            .newServerAt("127.0.0.1", 0)
            .bind(
                new HttpApi(kit.system(), host.ref(), token, () -> outside, new NodeMetrics(), disk)
                    .route(Directives.reject(), Directives.complete("a page")))
            .toCompletableFuture()
            .join()
            .localAddress()
            .getPort();
    return URI.create("http://127.0.0.1:" + port);
  }

  private CompletableFuture<HttpResponse<String>> send(HttpRequest.Builder request) {
    return http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private CompletableFuture<HttpResponse<String>> get(String path) {
    return send(
        HttpRequest.newBuilder(node.resolve(path)).header("Authorization", "Bearer " + TOKEN));
  }

  private CompletableFuture<HttpResponse<String>> withoutToken(String path) {
    return send(HttpRequest.newBuilder(node.resolve(path)));
  }

  private CompletableFuture<HttpResponse<String>> post(URI to, String token, String body) {
    return send(
        HttpRequest.newBuilder(to)
            .POST(HttpRequest.BodyPublishers.ofString(body))
            .header("Authorization", "Bearer " + token));
  }

  private static void require(HttpResponse<String> response, int status, String text) {
    assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    assertThat(response.body()).contains(text);
  }

  @Test
  void readiness_and_status_name_a_disk_while_it_stalls() {
    CompletableFuture<Void> repaired = new CompletableFuture<>();
    disk.logs().execute(repaired::join);
    Awaitility.await().until(() -> now.addAndGet(20_000_000_000L) > 0 && disk.stall().isPresent());

    require(withoutToken("/ready").join(), 503, "the disk of the folder /runs has not answered");
    CompletableFuture<HttpResponse<String>> status = get("/status");
    host.expectMessageClass(HostProtocol.GetOverview.class)
        .replyTo()
        .tell(new Overview(List.of(), List.of()));
    require(status.join(), 200, "\"disk\":\"the disk of the folder /runs");

    repaired.complete(null);
    Awaitility.await().until(() -> withoutToken("/ready").join().statusCode() == 200);
  }

  @Test
  void a_repeated_request_with_the_same_key_submits_one_search() {
    HttpRequest.Builder request =
        HttpRequest.newBuilder(node.resolve("/search"))
            .POST(HttpRequest.BodyPublishers.ofString("{\"config\": \"\"}"))
            .header("Authorization", "Bearer " + TOKEN)
            .header("Idempotency-Key", "1");
    CompletableFuture<HttpResponse<String>> first = send(request);
    host.expectMessageClass(HostProtocol.Submit.class)
        .replyTo()
        .tell(new HostProtocol.Answered(true, "r7"));

    require(first.join(), 200, "r7");
    require(send(request).join(), 200, "r7");
    host.expectNoMessage();
  }

  @Test
  void reading_needs_the_token_and_a_core_node() {
    for (String path : List.of("/status", "/cluster/members", "/api/runs")) {
      require(withoutToken(path).join(), 401, "token");
      require(
          send(HttpRequest.newBuilder(nodeWithoutToken.resolve(path))).join(), 403, "core node");
    }
    require(get("/api/runs").join(), 200, "a page");
    host.expectNoMessage();
  }

  @Test
  void a_form_with_the_token_changes_nothing() {
    HttpRequest.Builder form =
        HttpRequest.newBuilder(node.resolve("/nodes/worker-1/drain"))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(HttpRequest.BodyPublishers.ofString("token=" + TOKEN));

    require(send(form).join(), 200, "a page");
    host.expectNoMessage();
  }

  @Test
  void the_status_has_the_stage_of_a_search() {
    CompletableFuture<HttpResponse<String>> response = get("/status");

    host.expectMessageClass(HostProtocol.GetOverview.class)
        .replyTo()
        .tell(
            new Overview(
                List.of(
                    new SearchStatus(
                        "run",
                        SearchStage.PAUSED,
                        0,
                        1,
                        "",
                        Optional.empty(),
                        0,
                        Double.NaN,
                        "",
                        false)),
                List.of()));

    require(response.join(), 200, "\"paused\"");
  }

  @Test
  void prometheus_can_read_the_metrics_of_every_node() {
    CompletableFuture<HttpResponse<String>> response = withoutToken("/metrics");
    host.expectMessageClass(HostProtocol.GetOverview.class)
        .replyTo()
        .tell(
            new Overview(
                List.of(
                    new SearchStatus(
                        "run",
                        SearchStage.PAUSED,
                        0,
                        1,
                        "",
                        Optional.empty(),
                        0,
                        Double.NaN,
                        "",
                        false)),
                List.of()));

    require(response.join(), 200, "actornas_search_stage{run=\"run\",stage=\"paused\"} 1.0");
    assertThat(response.join().headers().firstValue("Content-Type"))
        .hasValueSatisfying(type -> assertThat(type).contains("version=0.0.4"));
    require(send(HttpRequest.newBuilder(nodeWithoutToken.resolve("/metrics"))).join(), 200, "jvm_");
  }

  @Test
  void a_change_needs_the_token_of_the_node() {
    require(post(node.resolve("/search/stop"), "0123456789abcdee", "").join(), 401, "token");
    require(
        send(HttpRequest.newBuilder(node.resolve("/search/stop"))
                .POST(HttpRequest.BodyPublishers.noBody()))
            .join(),
        401,
        "token");
    require(post(nodeWithoutToken.resolve("/search/stop"), TOKEN, "").join(), 403, "core node");
  }

  @Test
  void the_host_decides_about_a_submitted_search() {
    CompletableFuture<HttpResponse<String>> response =
        post(node.resolve("/search"), TOKEN, "{\"run\": \"r\", \"config\": \"nas {}\"}");

    HostProtocol.Submit submit = host.expectMessageClass(HostProtocol.Submit.class);
    assertThat(submit.run()).isEqualTo("r");
    assertThat(submit.config()).isEqualTo("nas {}");
    assertThat(submit.weight()).isEqualTo(1);
    submit.replyTo().tell(new Answered(false, "another search is not over"));

    require(response.join(), 409, "another search is not over");
  }

  @Test
  void a_search_without_configuration_is_a_bad_request() {
    require(post(node.resolve("/search"), TOKEN, "{").join(), 400, "JSON");
    require(post(node.resolve("/search"), TOKEN, "{\"run\": \"r\"}").join(), 400, "config");
    require(post(node.resolve("/search/priority"), TOKEN, "{}").join(), 400, "priority");
    require(
        post(node.resolve("/search/priority"), TOKEN, "{\"priority\": 1.5}").join(),
        400,
        "priority is invalid");
    require(
        post(node.resolve("/search/stop"), TOKEN, "[\"a\"]").join(), 400, "the body is invalid");
    require(post(node.resolve("/search/stop"), TOKEN, "null").join(), 400, "an object");
    require(
        post(node.resolve("/search"), TOKEN, "{\"config\": 5}").join(), 400, "config is invalid");
    require(
        post(node.resolve("/search/weight"), TOKEN, "{\"weight\": 0}").join(), 400, "at least 1");
  }

  @Test
  void each_command_has_a_path() {
    assertThat(command("/search/pause", "{\"run\": \"a\"}"))
        .isInstanceOfSatisfying(
            HostProtocol.Pause.class, pause -> assertThat(pause.run()).isEqualTo("a"));
    assertThat(command("/search/priority", "{\"run\": \"a\", \"priority\": -2}"))
        .isInstanceOfSatisfying(
            HostProtocol.Prioritize.class, change -> assertThat(change.priority()).isEqualTo(-2));
    assertThat(command("/search/weight", "{\"run\": \"a\", \"weight\": 3}"))
        .isInstanceOfSatisfying(
            HostProtocol.Weigh.class, change -> assertThat(change.weight()).isEqualTo(3));
    assertThat(command("/search/resume")).isInstanceOf(HostProtocol.Continue.class);
    assertThat(command("/search/stop")).isInstanceOf(HostProtocol.Stop.class);
    assertThat(command("/nodes/worker-1/drain"))
        .isInstanceOfSatisfying(
            HostProtocol.DrainNode.class, drain -> assertThat(drain.node()).isEqualTo("worker-1"));
  }

  private HostProtocol command(String path) {
    return command(path, "");
  }

  private HostProtocol command(String path, String body) {
    CompletableFuture<HttpResponse<String>> response = post(node.resolve(path), TOKEN, body);
    HostProtocol message = host.receiveMessage();
    answer(message);
    require(response.join(), 200, "done");
    return message;
  }

  private static void answer(HostProtocol message) {
    Answered done = new Answered(true, "done");
    if (message instanceof HostProtocol.SearchCommand command) {
      command.replyTo().tell(done);
    } else if (message instanceof HostProtocol.DrainNode drain) {
      drain.replyTo().tell(done);
    }
  }

  @Test
  void a_node_outside_a_cluster_is_not_ready_and_says_why() {
    require(withoutToken("/ready").join(), 200, "ready");

    outside = Optional.of("this node is not in a cluster yet");

    require(withoutToken("/ready").join(), 503, "not in a cluster yet");
    require(get("/status").join(), 503, "not in a cluster yet");
  }
}
