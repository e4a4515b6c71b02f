package org.actornas.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.Member;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import akka.http.javadsl.server.Directives;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.actornas.cluster.log.LogOutbox;
import org.actornas.cluster.metrics.NodeMetrics;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.json.JsonText;
import org.actornas.search.TestMachine;
import org.actornas.search.config.ClusterConfig;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.kept.KeptTrials;
import org.actornas.transfer.TlsContexts;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests node startup while a core node's actor system runs in this process. */
@Timeout(value = 2, unit = TimeUnit.MINUTES)
@Tag("integration")
class ClusterNodeTest {
  @TempDir Path folder;
  private ActorSystem<Void> core;

  private SearchConfig node(String... assignments) throws Exception {
    ConfigSources sources =
        new ConfigSources()
            .assignment("cluster.port=0")
            .assignment("cluster.http.port=0")
            .assignment("cluster.directory=" + folder);
    for (String assignment : assignments) {
      sources.assignment(assignment);
    }
    return sources.resolve().settings();
  }

  @BeforeEach
  void start_a_cluster() throws Exception {
    ClusterConfig own = node().cluster();
    TlsContexts certificates = NodeAkka.certificates(own, new HttpToken(own, System.getenv()));
    core =
        ActorSystem.create(
            Behaviors.empty(),
            NodeAkka.SYSTEM,
            NodeAkka.of(own, certificates, "core-of-the-test", "code", ConfigFactory.empty()));
    Cluster cluster = Cluster.get(core);
    cluster.manager().tell(Join.create(cluster.selfMember().address()));
    Awaitility.await()
        .atMost(1, TimeUnit.MINUTES)
        .until(() -> ClusterView.of(core).members().size(), members -> members == 1);
  }

  @AfterEach
  void end_it() {
    core.terminate();
    core.getWhenTerminated().toCompletableFuture().join();
  }

  @Test
  void a_node_that_cannot_start_is_never_a_member() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      SearchConfig settings =
          node(
              "cluster.roles=[worker]",
              "cluster.seeds=[\"%s\"]".formatted(ClusterView.of(core).self()),
              "cluster.http.port=" + taken.getLocalPort());

      SearchFailedException failure =
          catchThrowableOfType(
              SearchFailedException.class,
              () ->
                  ClusterNode.start(
                      settings,
                      "late",
                      ConfigFactory.empty(),
                      "code",
                      new NodeParts(new NodeMetrics(), new LogOutbox(), new KeptTrials()),
                      system -> Directives.reject()));

      assertThat(failure).hasMessageContaining("the web server can't listen");
      assertThat(failure.reason()).isEqualTo(SearchFailedException.Reason.CONFIGURATION);
      assertThat(ClusterView.of(core).members()).hasSize(1);
    }
  }

  @Test
  void a_node_of_another_version_is_rejected_and_does_not_try_again() throws Exception {
    ClusterNode worker =
        ClusterNode.start(
            node(
                "cluster.roles=[worker]",
                "cluster.seeds=[\"%s\"]".formatted(ClusterView.of(core).self())),
            "newer",
            ConfigFactory.empty(),
            "9.9.9",
            new NodeParts(new NodeMetrics(), new LogOutbox(), new KeptTrials()),
            system -> Directives.reject());

    SearchFailedException failure =
        catchThrowableOfType(SearchFailedException.class, worker::await);

    assertThat(failure).hasMessageContainingAll("version 9.9.9", "nas --version");
    assertThat(failure.reason()).isEqualTo(SearchFailedException.Reason.CONFIGURATION);
    assertThat(ClusterView.of(core).members()).hasSize(1);
  }

  @Test
  void the_members_are_listed_in_the_format_of_akka_management() throws Exception {
    Member self = Cluster.get(core).selfMember();
    Awaitility.await()
        .atMost(1, TimeUnit.MINUTES)
        .until(() -> MemberList.of(core).oldest() != null && MemberList.of(core).leader() != null);

    JsonNode list = new JsonMapper().readTree(JsonText.write(MemberList.of(core)));

    assertThat(
            Stream.of("/selfNode", "/leader", "/oldest", "/oldestPerRole/core", "/members/0/node"))
        .allMatch(key -> list.at(key).asText().equals(self.address().toString()));
    assertThat(list.at("/members/0/nodeUid").textValue())
        .isEqualTo(Long.toString(self.uniqueAddress().longUid()));
    assertThat(list.at("/members/0/status").asText()).isEqualTo("Up");
    assertThat(list.at("/members/0/roles")).extracting(JsonNode::asText).contains("core");
    assertThat(list.path("unreachable")).hasToString("[]");
  }

  @Test
  void a_node_on_loopback_answers_only_for_known_host_names() throws Exception {
    int port = TestMachine.freePort();
    SearchConfig settings =
        node(
            "cluster.roles=[worker]",
            "cluster.seeds=[\"%s\"]".formatted(ClusterView.of(core).self()),
            "cluster.http.port=" + port,
            "cluster.http.allowed-hosts=Proxy.example");
    ClusterNode worker =
        ClusterNode.start(
            settings,
            "worker",
            ConfigFactory.empty(),
            "code",
            new NodeParts(new NodeMetrics(), new LogOutbox(), new KeptTrials()),
            system -> Directives.reject());
    try {
      for (String path : List.of("/status", "/metrics", "/cluster/members", "/alive")) {
        assertThat(answer(port, "foreign.example", path)).contains(" 403 ", "allowed-hosts");
      }
      assertThat(answer(port, "proxy.example:443", "/metrics")).startsWith("HTTP/1.1 200");
      assertThat(answer(port, "localhost", "/metrics")).startsWith("HTTP/1.1 200");
      assertThat(answer(port, "localhost", "/alive")).startsWith("HTTP/1.1 200");
      assertThat(answer(port, "localhost", "/bootstrap/seed-nodes")).startsWith("HTTP/1.1 403");
    } finally {
      worker.end();
      worker.await();
    }
  }

  /** Uses a socket, because Java's HTTP client does not let its caller set the host name. */
  private static String answer(int port, String host, String path) throws IOException {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      String request =
          "GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\nConnection: close\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Test
  void every_member_is_known_by_its_name_and_its_own_roles() {
    assertThat(ClusterView.of(core).members())
        .satisfiesExactly(
            member -> {
              assertThat(member.name()).isEqualTo("core-of-the-test");
              assertThat(member.roles()).containsExactly("core");
            });
  }
}
