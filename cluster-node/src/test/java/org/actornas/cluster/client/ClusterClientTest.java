package org.actornas.cluster.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.actornas.search.Version;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(30)
class ClusterClientTest {
  private final List<String> waits = new ArrayList<>();
  private HttpServer node;
  private ClusterClient client;

  @BeforeEach
  void listen() throws IOException {
    node = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    node.start();
    client =
        new ClusterClient(
            URI.create("http://127.0.0.1:" + node.getAddress().getPort()),
            new Token(Optional.empty(), "none"),
            waits::add);
  }

  @AfterEach
  void stop() {
    node.stop(0);
  }

  @Test
  void a_node_is_awaited_until_it_is_ready() throws Exception {
    AtomicInteger asked = new AtomicInteger();
    node.createContext(
        "/ready",
        exchange -> {
          exchange.sendResponseHeaders(asked.incrementAndGet() < 3 ? 503 : 200, -1);
          exchange.close();
        });

    client.awaitStart(Duration.ofMinutes(1));

    assertThat(asked).hasValue(3);
    assertThat(waits).hasSize(1);
  }

  @Test
  void a_closed_port_is_awaited_only_for_the_given_time() throws Exception {
    node.stop(0);

    client.awaitStart(Duration.ofMillis(100));

    assertThat(waits).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({
    "413, client_max_body_size",
    "502, cannot reach the node",
    "504, timed out",
    "403, denies",
    "404, path in --core"
  })
  void an_error_of_a_proxy_has_its_status(int status, String hint) {
    answer("/", status, "<html>no</html>");

    assertThatExceptionOfType(ClusterException.class)
        .isThrownBy(() -> client.command("pause", "r"))
        .withMessageContainingAll("status " + status, hint);
  }

  @ParameterizedTest
  @CsvSource({"/lab/nas", "/lab/nas/"})
  void the_path_of_the_address_stays_before_each_route(String path) throws Exception {
    answer("/lab/nas/search/pause", 200, "{\"message\":\"paused\"}");
    URI address = URI.create("http://127.0.0.1:" + node.getAddress().getPort() + path);

    assertThat(
            new ClusterClient(address, new Token(Optional.empty(), "none"), waits::add)
                .command("pause", "r"))
        .isEqualTo("paused");
  }

  @Test
  void another_commit_of_the_same_version_is_accepted() throws Exception {
    String version = Version.current().replaceFirst(" .*", "") + " (commit other)";
    answer("/api/place", 200, "{\"version\":\"%s\"}".formatted(version));
    answer("/search/pause", 200, "{\"message\":\"paused\"}");

    assertThat(client.command("pause", "r")).isEqualTo("paused");
  }

  private void answer(String path, int status, String body) {
    node.createContext(
        path,
        exchange -> {
          exchange.sendResponseHeaders(status, body.length());
          exchange.getResponseBody().write(body.getBytes(StandardCharsets.US_ASCII));
          exchange.close();
        });
  }

  @Test
  void another_server_is_not_awaited() throws Exception {
    client.awaitStart(Duration.ofMinutes(1));

    assertThat(waits).isEmpty();
  }
}
