package org.actornas.benchmarks.harness;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.actornas.protocol.cluster.SearchStage;

/** A real cluster whose nodes are processes of this machine. */
public final class LoopbackCluster implements AutoCloseable {
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path folder;
  private final int port = freePort();
  private final int httpPort = freePort();
  private final HttpClient http = HttpClient.newHttpClient();
  private final List<Process> nodes = new ArrayList<>();
  private final List<String> options;

  /** Starts the core node. Every node gets the options. */
  public LoopbackCluster(Path folder, String... options) throws IOException {
    this.folder = folder;
    this.options = List.of(options);
    start("core", port, httpPort);
  }

  public void startWorker(String... own) throws IOException {
    start("worker", 0, 0, own);
  }

  public Path runs() {
    return folder.resolve("runs");
  }

  @Override
  public void close() {
    nodes.forEach(node -> node.destroyForcibly().onExit().join());
  }

  private void start(String role, int nodePort, int nodeHttpPort, String... own)
      throws IOException {
    Stream<String> command =
        Stream.of(
            "node",
            "--role=" + role,
            "--set=run.directory=" + runs(),
            "--set=cluster.directory=" + folder,
            "--set=cluster.port=" + nodePort,
            "--set=cluster.weights-port=0",
            "--set=cluster.http.port=" + nodeHttpPort,
            "--set=cluster.seeds=127.0.0.1:" + port);
    nodes.add(
        NasCommand.start(
            Stream.concat(Stream.concat(command, options.stream()), Stream.of(own)).toList()));
  }

  /** Submits a search. Returns the time at which the cluster has accepted it, in nanoseconds. */
  public long submit(String run, List<String> search) throws IOException, InterruptedException {
    Stream<String> command =
        Stream.of(
            NasCommand.OWN,
            "submit",
            "--core=http://127.0.0.1:" + httpPort,
            "--token-file=" + folder.resolve("http-token"),
            "--run-id=" + run);
    var unused = NasCommand.run(Stream.concat(command, search.stream()).toArray(String[]::new));
    return System.nanoTime();
  }

  public void awaitNodes(int count) throws InterruptedException {
    await(status -> status.path("nodes").size() == count);
  }

  /** Returns the time at which the search is complete, in seconds. */
  public double awaitEnd(String run) throws InterruptedException {
    await(
        status ->
            status.path("run").asText().equals(run)
                && status.path("stage").asText().equals(SearchStage.FINISHED.label()));
    return System.nanoTime() / 1e9;
  }

  private void await(Predicate<JsonNode> condition) throws InterruptedException {
    long begun = System.nanoTime();
    while (status().filter(condition).isEmpty()) {
      if (System.nanoTime() - begun > PATIENCE.toNanos()
          || !nodes.stream().allMatch(Process::isAlive)) {
        throw new IllegalStateException("The cluster does not go on. Its status: " + status());
      }
      Thread.sleep(500);
    }
  }

  /** Returns the status; empty while the core node does not answer. */
  private Optional<JsonNode> status() throws InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:%d/status".formatted(httpPort)))
            .build();
    try {
      return Optional.of(
          JSON.readTree(http.send(request, HttpResponse.BodyHandlers.ofString()).body()));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static int freePort() {
    try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      return socket.getLocalPort();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
