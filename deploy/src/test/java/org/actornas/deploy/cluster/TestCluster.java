package org.actornas.deploy.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.actornas.checkpoint.Disk;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.cluster.client.ClusterException;
import org.actornas.cluster.client.Token;
import org.actornas.deploy.command.SmallSearch;
import org.actornas.search.TestMachine;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * A cluster of processes with its own folder. After the test all processes are killed. If the test
 * has failed, their output is printed.
 */
final class TestCluster implements BeforeEachCallback, AfterEachCallback {
  static final String TOKEN = "0123456789abcdef";
  static final String RUN = "run";

  private static final Duration PATIENCE = Duration.ofMinutes(4);

  /** Settings that detect failures sooner than the defaults. */
  static final String SOON =
      """
      akka.cluster {
        failure-detector.acceptable-heartbeat-pause = 3 s
        split-brain-resolver.stable-after = 3 s
      }
      """;

  private String patience = SOON;

  private final List<NodeProcess> nodes = new ArrayList<>();
  private final List<NodeProcess> cores = new ArrayList<>();
  private Optional<Path> folder = Optional.empty();
  private List<String> seeds = List.of();

  @Override
  public void beforeEach(ExtensionContext context) throws IOException {
    folder = Optional.of(Files.createTempDirectory("nas-cluster"));
  }

  @Override
  public void afterEach(ExtensionContext context) throws Exception {
    try {
      if (context.getExecutionException().isPresent()) {
        nodes.forEach(
            node -> System.out.printf("== %s%n%s%n", node.name(), node.console().stripTrailing()));
      }
    } finally {
      for (NodeProcess node : nodes) {
        if (node.isAlive()) {
          node.kill();
        }
      }
      Disk.deleteAll(folder());
    }
  }

  Path folder() {
    return folder.orElseThrow();
  }

  /** The folder of the run. */
  Path run() {
    return folder().resolve("runs").resolve(RUN);
  }

  /** Uses the default settings for failure detection. */
  TestCluster asShipped() {
    patience = "";
    return this;
  }

  /** Sets the number of core nodes, on free ports. */
  TestCluster cores(int count) throws IOException {
    Set<String> addresses = new LinkedHashSet<>();
    while (addresses.size() < count) {
      addresses.add("127.0.0.1:" + TestMachine.freePort());
    }
    return cores(List.copyOf(addresses));
  }

  /** Sets the core nodes, given as {@code host:port}. */
  TestCluster cores(List<String> addresses) {
    seeds = addresses;
    return this;
  }

  /** Returns the address of a core node. Nodes are numbered from 1. */
  String seed(int number) {
    return seeds.get(number - 1);
  }

  /**
   * Creates a core node without starting it.
   *
   * @param number the node's number, starting at 1
   * @param settings HOCON that overrides the defaults
   */
  NodeProcess core(int number, String... settings) throws IOException {
    return core(number, List.of(), settings);
  }

  /** Creates a core node whose JVM is started by the wrapper command {@code prefix}. */
  NodeProcess core(int number, List<String> prefix, String... settings) throws IOException {
    String address = seeds.get(number - 1);
    int colon = address.lastIndexOf(':');
    NodeProcess core =
        node(
            "core-" + number,
            prefix,
            Stream.concat(
                    Stream.of(
                        "nas.cluster.roles = [core]",
                        "nas.cluster.host = \"%s\"".formatted(address.substring(0, colon)),
                        "nas.cluster.port = " + address.substring(colon + 1),
                        "nas.cluster.weights-port = 0"),
                    Stream.of(settings))
                .toList());
    cores.add(core);
    return core;
  }

  /** Creates a worker node with one device, without starting it. */
  NodeProcess worker(int number, String... settings) throws IOException {
    return worker(number, List.of(), settings);
  }

  /** Creates a worker node whose JVM is started by the wrapper command {@code prefix}. */
  NodeProcess worker(int number, List<String> prefix, String... settings) throws IOException {
    return node(
        "worker-" + number,
        prefix,
        Stream.concat(
                Stream.of("nas.cluster.roles = [worker]", "nas.cluster.port = 0"),
                Stream.of(settings))
            .toList());
  }

  private NodeProcess node(String name, List<String> prefix, List<String> settings)
      throws IOException {
    Path home = Files.createDirectories(folder().resolve(name));
    String own =
        """
        nas.cluster {
          name = %s
          directory = "%s"
          seeds = [%s]
          http.port = 0
          http.token = %s
        }
        nas.run.directory = "%s"
        nas.log.console-level = debug
        """
            .formatted(
                name,
                home,
                seeds.stream().map(seed -> '"' + seed + '"').collect(Collectors.joining(", ")),
                TOKEN,
                folder().resolve("runs"));
    Files.writeString(
        home.resolve("node.conf"), own + patience + String.join("\n", settings) + "\n");
    NodeProcess node = new NodeProcess(name, home, prefix);
    nodes.add(node);
    return node;
  }

  /** Adds a node that was created elsewhere. */
  NodeProcess add(NodeProcess node) {
    nodes.add(node);
    return node;
  }

  /** Adds a core node that was created elsewhere. */
  NodeProcess addCore(NodeProcess node) {
    cores.add(node);
    return add(node);
  }

  /** Starts a core node and worker nodes 1 to n. Returns the core node. */
  NodeProcess start(int workers) throws IOException {
    NodeProcess core = cores(1).core(1).start();
    startWorkers(1, workers);
    core.awaitStarted();
    awaitWorkerNodes(workers);
    return core;
  }

  /** Starts worker nodes without waiting for them. */
  List<NodeProcess> startWorkers(int from, int to) throws IOException {
    List<NodeProcess> workers = new ArrayList<>();
    for (int number = from; number <= to; number++) {
      workers.add(worker(number).start());
    }
    return workers;
  }

  void submit(NodeProcess core, ClusterSearch search) throws Exception {
    client(core).submit(RUN, search.config(folder()), 0, 1);
  }

  /** Creates a client with the token of the cluster. */
  static ClusterClient client(NodeProcess node) {
    return client(node.http().orElseThrow());
  }

  /** Runs a command in a user's folder, checks its exit code, and returns its output. */
  static String nas(NodeProcess core, Path folder, int code, String command) throws Exception {
    Path output = Files.createTempFile(folder.resolveSibling(""), "nas", ".txt");
    Map<String, String> variables =
        Map.of("NAS_CORE", core.http().orElseThrow().toString(), "NAS_TOKEN", TOKEN);
    Process process =
        SmallSearch.process(output, List.of(), List.of(command.split(" ")), folder, variables);
    try {
      assertThat(process.waitFor(2, TimeUnit.MINUTES)).as(Files.readString(output)).isTrue();
      assertThat(process.exitValue()).as(Files.readString(output)).isEqualTo(code);
      return Files.readString(output);
    } finally {
      process.destroyForcibly();
    }
  }

  private static ClusterClient client(URI http) {
    return new ClusterClient(http, new Token(Optional.of(TOKEN), "the test"), reason -> {});
  }

  /** Returns the status from the first core node that answers. */
  Optional<JsonNode> status() throws InterruptedException {
    for (NodeProcess core : cores) {
      Optional<URI> http = core.canAnswer() ? core.http() : Optional.empty();
      if (http.isPresent()) {
        try {
          return Optional.of(tree(client(http.get()).statusJson("")));
        } catch (ClusterException e) {
          // try the next node
        }
      }
    }
    return Optional.empty();
  }

  /** Waits until the status meets a condition. */
  JsonNode awaitStatus(String what, Predicate<JsonNode> stands) {
    return Awaitility.await(what)
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(100))
        .failFast(
            "the search has failed",
            () -> status().filter(now -> stage(now).equals("failed")).isPresent())
        .until(this::status, now -> now.filter(stands).isPresent())
        .orElseThrow();
  }

  /** Waits until the search has finished and is persisted. */
  void awaitFinished() {
    awaitStatus("the search has finished", now -> stage(now).equals("finished"));
  }

  /** Waits until the search has reached an epoch and has a checkpoint. */
  void awaitEpoch(int epoch) {
    JsonNode status =
        awaitStatus(
            "epoch " + epoch,
            now ->
                isOver(now)
                    || (now.path("search").path("epoch").asInt() >= epoch
                        && cores.stream()
                            .anyMatch(core -> !core.events("checkpoint-written").isEmpty())));
    if (isOver(status)) {
      throw new AssertionError("the search was over before the test had begun: " + status);
    }
  }

  /** Waits until {@code count} nodes offer devices. */
  void awaitWorkerNodes(int count) {
    awaitStatus(
        count + " worker nodes",
        now ->
            elements(now.path("nodes")).filter(node -> !node.path("devices").isEmpty()).count()
                == count);
  }

  /** Waits until the cluster has {@code count} members, counting both core and worker nodes. */
  void awaitMembers(int count) {
    awaitStatus(
        count + " members",
        now ->
            elements(now.path("nodes"))
                    .filter(node -> node.path("member").asText().equals("up"))
                    .count()
                == count);
  }

  /** Returns the current lease of a node's worker. */
  static Optional<JsonNode> lease(JsonNode status, NodeProcess node) {
    return elements(status.path("workers"))
        .filter(worker -> worker.path("id").asText().equals(node.name() + "-1"))
        .map(worker -> worker.path("lease"))
        .filter(JsonNode::isObject)
        .findFirst();
  }

  static Stream<JsonNode> elements(JsonNode array) {
    return StreamSupport.stream(array.spliterator(), false);
  }

  static String stage(JsonNode status) {
    return status.path("stage").asText();
  }

  static boolean isOver(JsonNode status) {
    return List.of("finished", "stopped", "failed").contains(stage(status));
  }

  /** Suspends a node while its worker has a lease. */
  JsonNode holdInLease(NodeProcess node) {
    return Awaitility.await(node.name() + " has a lease")
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(50))
        .until(
            () -> {
              node.hold();
              Optional<JsonNode> lease = status().flatMap(now -> lease(now, node));
              if (lease.isEmpty()) {
                node.goOn();
              }
              return lease;
            },
            Optional::isPresent)
        .orElseThrow();
  }

  /** Waits until a node logs an event for a task. Returns the time of the event. */
  Instant awaitEvent(NodeProcess node, String event, long task) {
    return Awaitility.await(event + " of task " + task)
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(100))
        .until(
            () ->
                node.events(event).stream()
                    .filter(line -> line.path("task").asLong() == task)
                    .map(TestCluster::time)
                    .findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  /** The events of leases that were lost, or that an idle worker took over before that. */
  static List<JsonNode> takenAway(NodeProcess core) {
    return Stream.of("lease-overtaken", "lease-lost")
        .flatMap(event -> core.events(event).stream())
        .toList();
  }

  /** Waits until a node's worker has lost a lease. Returns the task. */
  long awaitLost(NodeProcess core, NodeProcess node) {
    return Awaitility.await(node.name() + " has lost a lease")
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(100))
        .until(
            () ->
                takenAway(core).stream()
                    .filter(lost -> lost.path("worker").asText().equals(node.name() + "-1"))
                    .map(lost -> lost.path("task").asLong())
                    .findFirst(),
            Optional::isPresent)
        .orElseThrow();
  }

  /** Waits for the first result accepted after {@code moment} and returns its time. */
  Instant awaitResultSince(Instant moment) {
    return Awaitility.await("a result since " + moment)
        .atMost(PATIENCE)
        .pollInterval(Duration.ofMillis(100))
        .until(() -> firstResultSince(moment), Optional::isPresent)
        .orElseThrow();
  }

  private Optional<Instant> firstResultSince(Instant moment) {
    return cores.stream()
        .flatMap(
            core ->
                Stream.of("weights-pushed", "reward-accepted")
                    .flatMap(event -> core.events(event).stream()))
        .map(TestCluster::time)
        .filter(time -> time.isAfter(moment))
        .min(Comparator.naturalOrder());
  }

  static Instant time(JsonNode event) {
    return Instant.parse(event.path("time").asText());
  }

  /** Prints how long something took. */
  static void report(String what, Instant from, Instant to) {
    System.out.printf("%s: %.1f s%n", what, Duration.between(from, to).toMillis() / 1000.0);
  }

  static JsonNode tree(String json) {
    try {
      return new JsonMapper().readTree(json);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
