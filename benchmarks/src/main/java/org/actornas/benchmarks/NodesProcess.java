package org.actornas.benchmarks;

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
import org.actornas.protocol.cluster.SearchStage;

/**
 * Measures the wall time of a short demo search on a real cluster, whose nodes are processes of
 * this machine. The time runs from the submission to the end of the search.
 */
final class NodesProcess {
  private static final int EPOCHS = 4;
  private static final Duration PATIENCE = Duration.ofMinutes(10);
  private static final ObjectMapper JSON = new ObjectMapper();

  private final Path folder;
  private final int port = freePort();
  private final int httpPort = freePort();
  private final HttpClient http = HttpClient.newHttpClient();
  private final List<Process> nodes = new ArrayList<>();

  private NodesProcess(Path folder) {
    this.folder = folder;
  }

  static List<Result> measure() throws IOException, InterruptedException {
    try (TemporaryFolder folder = TemporaryFolder.create()) {
      NodesProcess cluster = new NodesProcess(folder.path());
      try {
        return cluster.searches();
      } finally {
        for (Process node : cluster.nodes) {
          node.destroyForcibly().waitFor();
        }
      }
    }
  }

  private List<Result> searches() throws IOException, InterruptedException {
    start("core", port, httpPort);
    start("worker", 0, 0);
    await(status -> status.path("nodes").size() == 2);
    submit("warm-up", EPOCHS);
    awaitEnd("warm-up");

    long begun = submit("one", EPOCHS);
    double one = awaitEnd("one") - begun / 1e9;

    begun = submit("joined", EPOCHS);
    await(
        status ->
            status.path("run").asText().equals("joined") && status.at("/search/epoch").asInt() > 1);
    start("worker", 0, 0);
    double joined = awaitEnd("joined") - begun / 1e9;

    begun = submit("two", EPOCHS);
    double two = awaitEnd("two") - begun / 1e9;
    return List.of(
        row("one worker node", one, one),
        row("a second node starts after epoch 1", joined, one),
        row("two worker nodes", two, one));
  }

  private static Result row(String subject, double seconds, double one) {
    return Result.of("A cluster on this machine, %d epochs".formatted(EPOCHS), subject)
        .with("seconds", seconds)
        .with("share of one node's", seconds / one);
  }

  private void start(String role, int nodePort, int nodeHttpPort) throws IOException {
    nodes.add(
        NasCommand.start(
            List.of(
                "node",
                "--role=" + role,
                "--set=run.directory=" + folder.resolve("runs"),
                "--set=cluster.directory=" + folder,
                "--set=cluster.port=" + nodePort,
                "--set=cluster.weights-port=0",
                "--set=cluster.http.port=" + nodeHttpPort,
                "--set=cluster.seeds=127.0.0.1:" + port)));
  }

  /** Submits a search. Returns the time at which the cluster has accepted it, in nanoseconds. */
  private long submit(String run, int epochs) throws IOException, InterruptedException {
    var unused =
        NasCommand.run(
            NasCommand.OWN,
            "submit",
            "--core=http://127.0.0.1:" + httpPort,
            "--token-file=" + folder.resolve("http-token"),
            "--run-id=" + run,
            "--epochs=" + epochs,
            "--set=finals.budget=0",
            "--set=search.shared-minibatches=300",
            "--set=search.final-samples=2",
            "--set=search.race-size=1");
    return System.nanoTime();
  }

  /** Returns the time at which the search is complete, in seconds. */
  private double awaitEnd(String run) throws InterruptedException {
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
