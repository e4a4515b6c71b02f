package org.actornas.deploy.cluster;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.deploy.command.SmallSearch;
import org.actornas.deploy.command.StartScript;
import org.awaitility.Awaitility;

/** A node in its own JVM. Tests can stop, kill and restart it. */
final class NodeProcess {
  /** Options for {@link #byScript} that keep a JVM small. Further ones can be appended. */
  static final String SMALL_JVM = "-XX:+UseSerialGC -XX:TieredStopAtLevel=1 ";

  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /**
   * How the JVM is started.
   *
   * @param prefix a wrapper command, such as one that enters a network namespace
   * @param arguments the arguments to {@code nas}
   * @param folder working folder
   * @param environment additional environment variables
   */
  record Launch(
      List<String> prefix, List<String> arguments, Path folder, Map<String, String> environment) {}

  private final String name;
  private final Path folder;
  private Launch launch;
  private Optional<Process> process = Optional.empty();
  private Optional<String> javaOptions = Optional.empty();
  private int startsBefore;
  private boolean held;

  /**
   * @param folder the folder that contains {@code node.conf}
   * @param prefix a wrapper command, such as one that enters a network namespace
   */
  NodeProcess(String name, Path folder, List<String> prefix) {
    this(
        name,
        folder,
        new Launch(
            prefix,
            List.of("node", "--config", folder.resolve("node.conf").toString()),
            Path.of(""),
            Map.of()));
  }

  /**
   * @param folder where the node's files are written
   */
  NodeProcess(String name, Path folder, Launch launch) {
    this.name = name;
    this.folder = folder;
    this.launch = launch;
  }

  String name() {
    return name;
  }

  /** Uses the distribution's start script with the given JVM options. */
  NodeProcess byScript(String options) {
    javaOptions = Optional.of(options);
    return this;
  }

  /** Makes the node's own folder its working directory. */
  NodeProcess atHome() {
    launch = new Launch(launch.prefix(), launch.arguments(), folder, launch.environment());
    return this;
  }

  /** Starts the node and returns at once. */
  NodeProcess start() throws IOException {
    startsBefore = events("node-started").size();
    process =
        Optional.of(
            javaOptions.isPresent()
                ? StartScript.in(folder.resolve("distribution"))
                    .start(javaOptions.get(), output(), launch.arguments())
                : SmallSearch.process(
                    output(),
                    launch.prefix(),
                    launch.arguments(),
                    launch.folder(),
                    launch.environment()));
    return this;
  }

  /** Waits until the web server answers. */
  NodeProcess awaitStarted() {
    Awaitility.await(name + " has started")
        .atMost(PATIENCE)
        .failFast(name + " has ended", () -> !isAlive())
        .until(() -> http().isPresent());
    return this;
  }

  boolean isAlive() {
    return process.filter(Process::isAlive).isPresent();
  }

  /** Returns the web server's address from the node's most recent start. */
  Optional<URI> http() {
    List<JsonNode> starts = events("node-started");
    return starts.size() > startsBefore
        ? Optional.of(URI.create("http://" + starts.get(starts.size() - 1).path("http").asText()))
        : Optional.empty();
  }

  void kill() throws InterruptedException {
    process.orElseThrow().destroyForcibly().waitFor();
  }

  /** Suspends the process (SIGSTOP). */
  void hold() throws IOException, InterruptedException {
    held = true;
    signal("STOP");
  }

  /** Continues the process (SIGCONT). */
  void goOn() throws IOException, InterruptedException {
    signal("CONT");
    held = false;
  }

  /**
   * Lets the node and its programs run for only a tenth of the time, until the result is closed.
   */
  AutoCloseable throttle() throws IOException {
    ProcessHandle node = process.orElseThrow().toHandle();
    String all =
        Stream.concat(Stream.of(node), node.descendants())
            .map(one -> Long.toString(one.pid()))
            .collect(Collectors.joining(" "));
    Process brake =
        new ProcessBuilder(
                "sh",
                "-c",
                "trap 'kill -CONT $0; exit' TERM; while kill -0 ${0%% *}; do kill -STOP $0; sleep 0.45; kill -CONT $0; sleep 0.05; done",
                all)
            .redirectError(ProcessBuilder.Redirect.DISCARD)
            .start();
    return () -> {
      brake.destroy();
      brake.waitFor();
    };
  }

  /** Whether the process can answer. A suspended one accepts connections but does not answer. */
  boolean canAnswer() {
    return isAlive() && !held;
  }

  /** Sends SIGTERM. */
  void terminate() throws IOException, InterruptedException {
    signal("TERM");
  }

  private void signal(String signal) throws IOException, InterruptedException {
    int code =
        new ProcessBuilder("kill", "-" + signal, Long.toString(process.orElseThrow().pid()))
            .start()
            .waitFor();
    if (code != 0) {
      throw new IOException("kill -%s ended with %d".formatted(signal, code));
    }
  }

  /** The memory of the process without mapped files, as JavaCPP counts it. */
  long ownBytes() throws IOException {
    return status("RssAnon") * 1024;
  }

  long threads() throws IOException {
    return status("Threads");
  }

  private long status(String key) throws IOException {
    try (Stream<String> lines = Files.lines(inProc("status"))) {
      return lines
          .filter(line -> line.startsWith(key + ":"))
          .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
          .sum();
    }
  }

  /** The number of files and sockets that the process has open. */
  long openFiles() throws IOException {
    try (Stream<Path> files = Files.list(inProc("fd"))) {
      return files.count();
    }
  }

  Duration cpuTime() {
    return process.orElseThrow().info().totalCpuDuration().orElseThrow();
  }

  private Path inProc(String file) {
    return Path.of("/proc", Long.toString(process.orElseThrow().pid()), file);
  }

  /** Waits for the end of the process and returns its exit code. */
  int awaitExit() throws InterruptedException {
    Process running = process.orElseThrow();
    if (!running.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS)) {
      throw new AssertionError(name + " does not end");
    }
    return running.exitValue();
  }

  /** Returns all log events with this name, including events from before a restart. */
  List<JsonNode> events(String event) {
    Path log = logFile();
    List<JsonNode> found = new ArrayList<>();
    if (Files.exists(log)) {
      try (Stream<String> lines = Files.lines(log)) {
        lines
            .filter(line -> line.contains("\"event\":\"" + event + "\""))
            .forEach(line -> parse(line).ifPresent(found::add));
      } catch (IOException e) {
        throw new AssertionError("the log of " + name, e);
      }
    }
    return found;
  }

  /** Parses a line; empty if it is incomplete. */
  private static Optional<JsonNode> parse(String line) {
    try {
      return Optional.of(JSON.readTree(line));
    } catch (JsonProcessingException e) {
      return Optional.empty();
    }
  }

  private Path output() {
    return folder.resolve(name + ".txt");
  }

  private Path logFile() {
    return folder.resolve("logs").resolve(name + ".jsonl");
  }

  /** The log file, which also has the warnings of libraries. */
  String log() throws IOException {
    return Files.readString(logFile());
  }

  /** The output of the process. */
  String console() {
    try {
      return Files.exists(output()) ? Files.readString(output()) : "(not started)";
    } catch (IOException e) {
      return "(" + e + ")";
    }
  }
}
