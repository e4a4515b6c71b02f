package org.actornas.benchmarks.workers;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.actornas.benchmarks.harness.LoopbackCluster;
import org.actornas.benchmarks.harness.NasCommand;
import org.actornas.benchmarks.harness.ProductSettings;
import org.actornas.benchmarks.harness.Result;
import org.actornas.runs.SearchFailedException;

/**
 * Holds the simulation against real nodes, whose weights travel on a link of limited rate. The
 * process must have a network namespace of its own, because it throttles the loopback interface.
 */
public final class LinksProcess {
  /** Starts a command in a new network namespace. */
  public static final List<String> ALONE = List.of("unshare", "--map-root-user", "--net");

  private static final int PORT = 25521;
  private static final int MEGABITS = 40;
  private static final int EPOCHS = 3;
  private static final int NODES = 2;
  private static final int WORKERS_PER_NODE = 2;

  /** Many weights and little computing, so that four workers have room on two cores. */
  private static final Map<String, Object> SEARCH =
      Map.of(
          "run.strategy", "random",
          "finals.budget", 0,
          "model.hidden-size", 192,
          "model.batch-size", 2,
          "model.bptt-steps", 4,
          "evaluation.batch-size", 2,
          "search.learning-rate.initial", 0.5,
          "search.minibatches-per-lease", 20,
          "search.controller-steps", 400,
          "search.shared-minibatches", 320);

  private LinksProcess() {}

  public static List<Result> measure(Path directory)
      throws IOException, InterruptedException, SearchFailedException {
    throttle();

    List<JsonNode> events =
        realSearch(Files.createTempDirectory(directory.toAbsolutePath(), "links-"));
    ProductSettings settings = ProductSettings.preset("demo").with("corpus.tokens", "words");
    SEARCH.forEach(settings::with);
    settings.with("search.epochs", EPOCHS).with("search.final-samples", 1);
    List<Duration> simulated =
        SimulatedSearch.of(settings.onCluster(), NODES * WORKERS_PER_NODE, MEGABITS).epochs();
    List<Result> results = new ArrayList<>();
    for (JsonNode epoch : named("epoch-finished", events).limit(simulated.size()).toList()) {
      double real = epoch.required("seconds").asDouble();
      double expected = simulated.get(results.size()).toMillis() / 1e3;
      results.add(
          Result.of("Four workers on %d Mbit/s".formatted(MEGABITS), "epoch " + epoch.get("epoch"))
              .with("real seconds", real)
              .with("simulated seconds", expected)
              .with("ratio", expected / real));
    }
    return results;
  }

  /** Limits each direction of the store's port. */
  private static void throttle() throws IOException, InterruptedException {
    if (!NasCommand.run("ip", "-oneline", "link", "show", "up").isEmpty()) {
      throw new IllegalStateException("This network namespace is in use.");
    }
    run("ip link set lo mtu 9000 up");
    run("tc qdisc add dev lo root handle 1: htb");
    for (int side = 1; side <= 2; side++) {
      run(
          "tc class add dev lo parent 1: classid 1:%d htb rate %dmbit quantum 9000"
              .formatted(side, MEGABITS));
      run(
          "tc filter add dev lo parent 1: protocol ip u32 match ip %s %d 0xffff flowid 1:%d"
              .formatted(side == 1 ? "sport" : "dport", PORT, side));
    }
  }

  private static void run(String command) throws IOException, InterruptedException {
    var unused = NasCommand.run(command.split(" "));
  }

  /** Returns the events of all nodes. */
  private static List<JsonNode> realSearch(Path folder) throws IOException, InterruptedException {
    try (LoopbackCluster cluster =
        new LoopbackCluster(folder, "--set=cluster.weights-port=" + PORT)) {
      for (int node = 0; node < NODES; node++) {
        cluster.startWorker("--set=workers.count=" + WORKERS_PER_NODE);
      }
      cluster.awaitNodes(1 + NODES);
      List<String> options = new ArrayList<>(List.of("--epochs=" + EPOCHS));
      options.add("--data=glosses");
      options.add("--set=search.final-samples=1");
      SEARCH.forEach((key, value) -> options.add("--set=%s=%s".formatted(key, value)));
      cluster.submit("links", options);
      cluster.awaitEnd("links");
    }
    List<JsonNode> events = new ArrayList<>();
    try (Stream<Path> logs = Files.list(folder.resolve("logs"))) {
      for (Path log : logs.filter(file -> file.toString().endsWith(".jsonl")).toList()) {
        for (String line : Files.readAllLines(log)) {
          events.add(new JsonMapper().readTree(line));
        }
      }
    }
    return events;
  }

  private static Stream<JsonNode> named(String name, List<JsonNode> events) {
    return events.stream().filter(event -> event.path("event").asText().equals(name));
  }
}
