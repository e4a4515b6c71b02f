package org.actornas.cluster.client;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpTimeoutException;
import java.nio.channels.UnresolvedAddressException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.actornas.cluster.client.CommandBody.Answer;
import org.actornas.runs.json.JsonText;
import org.actornas.runs.json.ObjectiveRow;
import org.actornas.runs.snapshots.SnapshotArchive;
import org.actornas.search.Version;
import org.actornas.search.config.ConfigChanges;
import org.actornas.search.logging.RecordedLog;
import org.jspecify.annotations.Nullable;

/** Sends requests to the web server of a node. */
public final class ClusterClient {
  private static final Duration CONNECT = Duration.ofSeconds(5);

  /**
   * The response timeout. It exceeds the node's internal timeouts, so that the node can report a
   * failure itself.
   */
  private static final Duration ANSWER = Duration.ofSeconds(40);

  /** The name under which the user's commands are recorded. */
  public static final String USER =
      System.getProperty("user.name", "").replaceAll("[^A-Za-z0-9._-]", "_");

  /** Identifies this client and the user in the node's log. */
  private static final String PROGRAM = "nas (%s)".formatted(USER);

  /** How often a long upload says how far it is. */
  private static final Duration UPLOAD_NEWS = Duration.ofSeconds(10);

  /** A proxy may take a whole upload first, and answer only when the node has it. */
  private static final Duration UPLOAD_SILENCE = Duration.ofMinutes(15);

  private static final String PROXY_LIMIT =
      "The upload may be too large for a proxy. For nginx, raise client_max_body_size";

  private static final Duration POLL = Duration.ofMillis(250);
  private static final String ZIP = "application/zip";
  private static final int OK = 200;
  private static final int UNFINISHED = 202;
  private static final int BAD_REQUEST = 400;
  private static final int NOT_FOUND = 404;
  private static final int UNAUTHORIZED = 401;
  private static final int UNAVAILABLE = 503;

  private final URI node;
  private final Token token;
  private final Consumer<String> waits;
  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(CONNECT).build();
  private volatile boolean isVersionChecked;

  /**
   * @param node the address of the node's web server, such as {@code http://127.0.0.1:8558}
   * @param waits receives the reason why a command takes long, once for each command
   */
  public ClusterClient(URI node, Token token, Consumer<String> waits) {
    this.waits = waits;
    this.node = node;
    this.token = token;
  }

  /** Waits for a node that may be starting. If it does not get ready, the next request says why. */
  public void awaitStart(Duration patience) throws InterruptedException {
    if (mayBeStarting()) {
      waits.accept(
          "no core node is ready at %s. It has %d seconds to start"
              .formatted(node, patience.toSeconds()));
      long start = System.nanoTime();
      do {
        Thread.sleep(POLL.toMillis());
      } while (System.nanoTime() - start < patience.toNanos() && mayBeStarting());
    }
  }

  /** A proxy may serve the node below a path. */
  private URI address(String route) {
    return node.resolve(node.getRawPath().replaceFirst("/+$", "") + route);
  }

  private boolean mayBeStarting() throws InterruptedException {
    HttpRequest request = HttpRequest.newBuilder(address("/ready")).timeout(CONNECT).build();
    try {
      return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode() == UNAVAILABLE;
    } catch (IOException e) {
      return e instanceof HttpTimeoutException
          || (e instanceof ConnectException && !isUnknownHost(e));
    }
  }

  /**
   * Returns the answer to {@code GET /status}.
   *
   * @param run the search to show in detail; if empty, the first one in the queue
   */
  public ClusterStatus status(String run) throws ClusterException, InterruptedException {
    return parseStatus(statusJson(run));
  }

  /** Parses the result of {@link #statusJson}. */
  public ClusterStatus parseStatus(String json) throws ClusterException {
    return read(json, ClusterStatus.class);
  }

  /** Returns the raw JSON of {@link #status}. */
  public String statusJson(String run) throws ClusterException, InterruptedException {
    return send(request(address("/status?run=" + URLEncoder.encode(run, StandardCharsets.UTF_8))));
  }

  /**
   * The progress of a run.
   *
   * @param curve the mean value of the objective in each finished epoch; null if it is unknown
   */
  public record Means(List<@Nullable Double> curve, ObjectiveRow objective) {}

  /** Returns the means of a run. Only core nodes answer this request. */
  public Means means(String run) throws ClusterException, InterruptedException {
    return get("run", List.of(Map.entry("run", run)), Means.class);
  }

  /** Returns the answer to {@code GET /api/PATH}, which only core nodes give. */
  public <T extends Record> T get(String path, List<Map.Entry<String, String>> query, Class<T> type)
      throws ClusterException, InterruptedException {
    return read(send(request(api(path, query))), type);
  }

  private URI api(String path, List<Map.Entry<String, String>> query) {
    return address(
        query.stream()
            .map(
                pair ->
                    pair.getKey()
                        + "="
                        + URLEncoder.encode(pair.getValue(), StandardCharsets.UTF_8))
            .collect(Collectors.joining("&", "/api/" + path + "?", "")));
  }

  /** The answer to {@code GET /api/log}. */
  record Log(List<JsonNode> lines, String cursor, boolean gap) {}

  /** Returns {@link RecordedLog#next} of a core node, which limits the number of lines. */
  public RecordedLog.Lines log(RecordedLog.Filter filter, int limit, Instant after, String cursor)
      throws ClusterException, InterruptedException {
    List<Map.Entry<String, String>> query =
        List.of(
            Map.entry("run", filter.run()),
            Map.entry("level", filter.least().name()),
            Map.entry("event", filter.event()),
            Map.entry("worker", filter.worker()),
            Map.entry("text", filter.text()),
            Map.entry("limit", Integer.toString(limit)),
            Map.entry("after", after.equals(Instant.MIN) ? "" : after.toString()),
            Map.entry("cursor", cursor));
    Log answer = get("log", query, Log.class);

    List<RecordedLog.Line> lines =
        answer.lines().stream()
            .map(line -> new RecordedLog.Line(Instant.parse(line.path("time").asText()), line))
            .toList();
    boolean isCut =
        cursor.isEmpty() && limit > lines.size() && lines.size() == RecordedLog.MOST_LINES;
    return new RecordedLog.Lines(lines, answer.cursor(), answer.gap() || isCut);
  }

  /** Saves the ZIP file of {@code GET /api/PATH}. After a failure, the file is useless. */
  public void download(String path, List<Map.Entry<String, String>> query, Path zip)
      throws ClusterException, IOException, InterruptedException {
    HttpResponse<Path> response = download(api(path, query), Files.createFile(zip));
    while (response.statusCode() == HttpURLConnection.HTTP_ACCEPTED) { // the node prepares the file
      response = download(api(path, query), zip);
    }
    String type = response.headers().firstValue("Content-Type").orElse("");
    if (response.statusCode() != OK && type.startsWith("application/json")) {
      throw rejection(response.statusCode(), read(Files.readString(zip), Answer.class).message());
    } else if (!type.equals(ZIP)) {
      throw new ClusterException(
          ClusterException.Reason.REJECTED,
          "%s offers no downloads (status %d). Name a core node by --core or NAS_CORE"
              .formatted(node, response.statusCode()));
    }
  }

  /** Waits as long as the file grows, because no fixed timeout suits all sizes and networks. */
  private HttpResponse<Path> download(URI address, Path file)
      throws ClusterException, IOException, InterruptedException {
    Future<HttpResponse<Path>> response =
        http.sendAsync(
            request(address).build(),
            HttpResponse.BodyHandlers.ofFile(file, StandardOpenOption.WRITE));
    try {
      while (true) {
        long received = Files.size(file);
        try {
          return response.get(ANSWER.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
          if (Files.size(file) == received) {
            throw brokenOff(
                "download from", "no data for %d seconds".formatted(ANSWER.toSeconds()));
          }
        }
      }
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      throw cause instanceof ConnectException
          ? unreachable(cause)
          : brokenOff("download from", reason(cause));
    } finally {
      response.cancel(true);
    }
  }

  private ClusterException brokenOff(String transfer, String reason) {
    return new ClusterException(
        ClusterException.Reason.UNREACHABLE,
        "the %s %s is incomplete (%s). Try again".formatted(transfer, node, reason));
  }

  /**
   * Submits a search.
   *
   * @param run the name of the run; if empty, the node makes a name from the time and the strategy
   * @param config the configuration of the search, in HOCON
   * @param priority the queue priority. Searches with a higher priority run first
   * @param weight the search's relative share of the devices, at least 1. A search with weight 2
   *     gets twice as many devices as one with weight 1
   * @return the name of the run
   */
  public String submit(String run, String config, int priority, int weight)
      throws ClusterException, InterruptedException {
    return post("/search", new CommandBody(run, config, null, priority, weight));
  }

  /**
   * Pauses, resumes or stops a search.
   *
   * @param what {@code pause}, {@code resume} or {@code stop}
   * @param run the name of the search; may be empty if only one search is open
   * @return the node's answer, as text for the user
   */
  public String command(String what, String run) throws ClusterException, InterruptedException {
    return post("/search/" + what, new CommandBody(run, null, null, null, null));
  }

  /** Continues an ended search with other settings. Returns the node's answer for the user. */
  public String amend(String run, ConfigChanges changes)
      throws ClusterException, InterruptedException {
    return post(
        "/search/amend", new CommandBody(run, changes.file(), changes.commandLine(), null, null));
  }

  /** Changes the priority of a search. Returns the node's answer, as text for the user. */
  public String prioritize(String run, int priority) throws ClusterException, InterruptedException {
    return post("/search/priority", new CommandBody(run, null, null, priority, null));
  }

  /** Changes the weight of a search. Returns the node's answer, as text for the user. */
  public String weigh(String run, int weight) throws ClusterException, InterruptedException {
    return post("/search/weight", new CommandBody(run, null, null, null, weight));
  }

  /**
   * Asks a node to finish its leases and leave the cluster.
   *
   * @return the node's answer, as text for the user
   */
  public String drain(String nodeName) throws ClusterException, InterruptedException {
    return post(
        "/nodes/" + URLEncoder.encode(nodeName, StandardCharsets.UTF_8) + "/drain", Map.of());
  }

  /**
   * Sends a snapshot, and returns its version. That is empty if the node is no core node, or if it
   * has no room but has the file {@code shared}.
   *
   * @param shared one of the files, if the nodes may read them in place
   * @throws ClusterException if the node has no room, before any file is sent
   * @throws IOException if a file cannot be read
   */
  public String upload(SnapshotArchive archive, Optional<Path> shared)
      throws ClusterException, IOException, InterruptedException {
    // A node that rejects a long request closes the connection, so an empty one asks first.
    String question =
        "/code?bytes="
            + archive.bytes()
            + shared
                .map(file -> "&path=" + URLEncoder.encode(file.toString(), StandardCharsets.UTF_8))
                .orElse("");
    HttpResponse<String> asked = exchange(posting(question, ZIP, BodyPublishers.noBody()), ANSWER);
    if (asked.statusCode() != BAD_REQUEST) {
      return asked.statusCode() == NOT_FOUND ? "" : read(accepted(asked), Answer.class).message();
    }
    try (UploadBody body = new UploadBody(archive)) {
      String arrived = read(accepted(stream(body, archive.bytes())), Answer.class).message();
      if (!arrived.equals(body.hash().join())) {
        throw brokenOff(
            "upload to",
            "its hash is %s there, and %s here".formatted(arrived, body.hash().join()));
      }
      return arrived;
    }
  }

  /** Waits as long as bytes leave, because no fixed timeout suits all sizes and networks. */
  private HttpResponse<String> stream(UploadBody body, long bytes)
      throws ClusterException, IOException, InterruptedException {
    CompletableFuture<HttpResponse<String>> response =
        http.sendAsync(
            posting("/code", ZIP, BodyPublishers.ofInputStream(body::content)).build(),
            HttpResponse.BodyHandlers.ofString());
    CompletableFuture<HttpResponse<String>> end = response.copy();
    var _ =
        body.hash().exceptionally(failure -> String.valueOf(end.completeExceptionally(failure)));
    try {
      for (Duration silent = Duration.ZERO; ; ) {
        long before = body.sent();
        try {
          return end.get(UPLOAD_NEWS.toSeconds(), TimeUnit.SECONDS);
        } catch (TimeoutException e) {
          silent = body.sent() == before ? silent.plus(UPLOAD_NEWS) : Duration.ZERO;
          if (silent.compareTo(body.hash().isDone() ? UPLOAD_SILENCE : ANSWER) > 0) {
            throw brokenOff(
                "upload to", "no progress for %d seconds".formatted(silent.toSeconds()));
          }
          waits.accept("%d of %d MiB are sent".formatted(body.sent() >> 20, bytes >> 20));
        }
      }
    } catch (ExecutionException e) {
      Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
      if (body.hash().isCompletedExceptionally()) {
        throw cause instanceof IOException unreadable ? unreadable : new IOException(cause);
      }
      // A proxy that rejects a body may close the connection before its answer is read.
      throw brokenOff("upload to", reason(cause) + ". " + PROXY_LIMIT);
    } finally {
      response.cancel(true);
    }
  }

  /** Whether a file holds just this client's token. */
  public boolean isTokenFile(Path file) {
    try {
      return Files.size(file) <= token.value().orElse("").length() + 2
          && token.value().equals(Optional.of(Files.readString(file).strip()));
    } catch (IOException e) {
      return false;
    }
  }

  private String post(String path, Object body) throws ClusterException, InterruptedException {
    byte[] json = JsonText.write(body).getBytes(StandardCharsets.UTF_8);
    HttpRequest.Builder request =
        posting(path, "application/json", BodyPublishers.ofByteArray(json))
            .header(CommandBody.KEY, UUID.randomUUID().toString());
    HttpResponse<String> response = exchange(request, ANSWER);
    if (response.statusCode() == UNFINISHED) {
      waits.accept(read(response.body(), Answer.class).message());
    }
    while (response.statusCode() == UNFINISHED) {
      response = exchange(request, ANSWER);
    }
    return read(accepted(response), Answer.class).message();
  }

  private HttpRequest.Builder posting(String path, String type, HttpRequest.BodyPublisher body)
      throws ClusterException, InterruptedException {
    return request(address(path)).header("Content-Type", type).POST(body);
  }

  private HttpRequest.Builder request(URI address) throws ClusterException, InterruptedException {
    if (!isVersionChecked) {
      checkVersion();
    }
    return authorized(address);
  }

  private record Place(String version) {}

  /** If the server names no version, the request that follows says what is wrong with it. */
  private void checkVersion() throws ClusterException, InterruptedException {
    String version;
    try {
      HttpRequest request = authorized(address("/api/place")).timeout(CONNECT).build();
      String answer = http.send(request, HttpResponse.BodyHandlers.ofString()).body();
      version = JsonText.read(answer, Place.class).version();
    } catch (IOException e) {
      return;
    }
    if (!version.isEmpty() && !Version.hasOwnNumber(version)) {
      throw new ClusterException(
          ClusterException.Reason.OTHER_VERSION,
          "the cluster at %s has version %s, but this nas has version %s. Use the cluster's version here, or upgrade the cluster; see docs/install.md"
              .formatted(node, version, Version.current()));
    }
    isVersionChecked = !version.isEmpty();
  }

  private HttpRequest.Builder authorized(URI address) {
    HttpRequest.Builder request = HttpRequest.newBuilder(address).header("User-Agent", PROGRAM);
    token.value().ifPresent(known -> request.header("Authorization", "Bearer " + known));
    return request;
  }

  private String send(HttpRequest.Builder request) throws ClusterException, InterruptedException {
    return accepted(exchange(request, ANSWER));
  }

  private HttpResponse<String> exchange(HttpRequest.Builder request, Duration limit)
      throws ClusterException, InterruptedException {
    try {
      return http.send(request.timeout(limit).build(), HttpResponse.BodyHandlers.ofString());
    } catch (IOException e) {
      throw unreachable(e);
    }
  }

  private String accepted(HttpResponse<String> response) throws ClusterException {
    if (response.statusCode() != OK && !response.body().startsWith("{")) {
      throw foreignError(response.statusCode(), response.body());
    }
    // parse the body even if the status is 200, to detect a server that is not a nas node
    String message = read(response.body(), Answer.class).message();
    if (response.statusCode() != OK) {
      throw rejection(response.statusCode(), message);
    }
    return response.body().strip();
  }

  /** Explains an error that is no answer of a node's routes, such as the page of a proxy. */
  private ClusterException foreignError(int status, String body) {
    String meaning =
        switch (status) {
          case HttpURLConnection.HTTP_ENTITY_TOO_LARGE -> PROXY_LIMIT;
          case UNAVAILABLE, HttpURLConnection.HTTP_GATEWAY_TIMEOUT -> "The request has timed out";
          case HttpURLConnection.HTTP_BAD_GATEWAY -> "If it is a proxy, it cannot reach the node";
          case UNAUTHORIZED, HttpURLConnection.HTTP_FORBIDDEN ->
              "If it is a proxy, it denies the request";
          default -> "It is not a node of a cluster, or the path in --core or NAS_CORE is wrong";
        };
    boolean isSentence = status != NOT_FOUND && body.matches("[ -;=?-~]{1,300}"); // and no HTML
    return new ClusterException(
        ClusterException.Reason.UNREACHABLE,
        "the server at %s answers with the status %d. %s"
            .formatted(node, status, isSentence ? body : meaning));
  }

  private ClusterException unreachable(Throwable failure) {
    if (!(failure instanceof ConnectException || failure instanceof HttpTimeoutException)) {
      return new ClusterException(
          ClusterException.Reason.UNREACHABLE,
          "no node of a cluster answers at %s: the connection opens, but no web server answers (%s). --core and NAS_CORE need a core node's cluster.http.port, 8558 by default, not its cluster.port"
              .formatted(node, reason(failure)));
    }
    return new ClusterException(
        ClusterException.Reason.UNREACHABLE,
        "no node of a cluster answers at %s (%s). Start a core node there, or name another one by --core or NAS_CORE"
            .formatted(node, reason(failure)));
  }

  private ClusterException rejection(int status, String message) {
    return switch (status) {
      case UNAVAILABLE ->
          new ClusterException(
              ClusterException.Reason.UNREACHABLE,
              "%s can't answer at the moment: %s".formatted(node, message));
      case UNAUTHORIZED ->
          new ClusterException(ClusterException.Reason.REJECTED, token.rejection(node));
      default ->
          new ClusterException(
              ClusterException.Reason.REJECTED,
              message.isEmpty() ? "%s answers %d".formatted(node, status) : message);
    };
  }

  /**
   * Describes a failure. Java's client gives no message for the two most frequent failures, an
   * unknown host and a refused connection.
   */
  private static String reason(Throwable failure) {
    if (!(failure instanceof ConnectException)) {
      return failure.getMessage() == null ? failure.toString() : failure.getMessage();
    }
    return isUnknownHost(failure) ? "unknown host" : "connection refused";
  }

  private static boolean isUnknownHost(Throwable failure) {
    for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
      if (cause instanceof UnresolvedAddressException) {
        return true;
      }
    }
    return false;
  }

  private <T extends Record> T read(String body, Class<T> type) throws ClusterException {
    try {
      return JsonText.read(body, type);
    } catch (JsonProcessingException e) {
      throw new ClusterException(
          ClusterException.Reason.UNREACHABLE,
          "the server at %s is not a node of a cluster".formatted(node));
    }
  }
}
