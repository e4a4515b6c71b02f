package org.actornas.cluster;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.AskPattern;
import akka.http.javadsl.model.AttributeKeys;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpHeader;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.Query;
import akka.http.javadsl.model.RemoteAddress;
import akka.http.javadsl.model.StatusCode;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.server.AllDirectives;
import akka.http.javadsl.server.Route;
import akka.stream.javadsl.StreamConverters;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonMappingException;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Supplier;
import org.actornas.cluster.client.ClusterStatus;
import org.actornas.cluster.client.CommandBody;
import org.actornas.cluster.disk.RunsDisk;
import org.actornas.cluster.disk.WatchedThread;
import org.actornas.cluster.hosting.Uploads;
import org.actornas.cluster.metrics.NodeMetrics;
import org.actornas.protocol.HostProtocol;
import org.actornas.protocol.HostProtocol.Answered;
import org.actornas.protocol.HostProtocol.Overview;
import org.actornas.protocol.log.LogEvent;
import org.actornas.runs.json.JsonText;
import org.actornas.runs.snapshots.SnapshotArchive;
import org.actornas.search.logging.RunLogging;
import org.actornas.search.text.FailureText;
import org.actornas.web.AccessToken;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The web server of a node. Answers are JSON except for the health checks.
 *
 * <pre>
 *  GET  /status?run=NAME                        status of the cluster and a search
 *  POST /search {"config", "run", "priority", "weight"}   submits a search
 *  POST /search/pause | resume | stop {"run"}
 *  POST /search/amend {"run", "config", "overrides"}   resumes with other settings
 *  POST /search/priority {"run", "priority"}
 *  POST /search/weight {"run", "weight"}
 *  POST /search/remove {"run"}
 *  POST /code                                   a ZIP file; answers with its version
 *  POST /code?bytes=N&amp;path=FILE             without a body, asks whether there is room
 *  POST /nodes/NAME/drain
 *  GET  /cluster/members                        the members, in the format of Akka Management
 *  GET  /metrics                                for Prometheus
 *  GET  /ready                                  200 for a member whose disk answers, otherwise 503
 *  GET  /alive                                  200
 * </pre>
 *
 * {@code run} is optional. A command may omit it if exactly one search is open.
 *
 * <p>All but the last three need the token: {@code Authorization: Bearer ...}, and only a core node
 * answers them. The status is 401 for a wrong token, 409 for a rejected command, and 503 if the
 * node is not in a cluster or no node hosts the searches at the moment. A command with the header
 * {@code Idempotency-Key} gets 202 while it takes longer, and the same request then waits for its
 * answer again.
 */
final class HttpApi extends AllDirectives {
  private static final Logger LOG = LoggerFactory.getLogger(HttpApi.class);

  /** How long one request waits for the answer to a command. */
  private static final Duration PATIENCE = Duration.ofSeconds(25);

  /** How long the host may read the text of a search that is submitted or resumed. */
  private static final Duration READING = Duration.ofMinutes(30);

  /** As long as the idle timeout in cluster-akka.conf. */
  private static final Duration UPLOAD_SILENCE = Duration.ofSeconds(60);

  private static final Duration STATUS_PATIENCE = Duration.ofSeconds(5);

  private final ActorSystem<?> system;
  private final ActorRef<HostProtocol> host;
  private final Optional<AccessToken> token;
  private final Supplier<Optional<String>> outside;
  private final NodeMetrics metrics;
  private final RunsDisk disk;

  /** A stalled disk can occupy all threads of the dispatcher for blocking calls. */
  private final Executor scrapes = new WatchedThread("metrics", System::nanoTime);

  /** The answers to recent commands, by their idempotency key. */
  private final Map<String, CompletableFuture<HttpResponse>> commands = new ConcurrentHashMap<>();

  /**
   * @param token the token that requests must present; empty unless this is a core node
   * @param outside a supplier of the reason why this node is not a member of a cluster; empty if it
   *     is a member
   */
  HttpApi(
      ActorSystem<?> system,
      ActorRef<HostProtocol> host,
      Optional<AccessToken> token,
      Supplier<Optional<String>> outside,
      NodeMetrics metrics,
      RunsDisk disk) {
    this.disk = disk;
    this.outside = outside;
    this.metrics = metrics;
    this.system = system;
    this.host = host;
    this.token = token;
  }

  /**
   * @param open further routes that need no token
   * @param guarded further routes that need the token
   */
  Route route(Route open, Route guarded) {
    Route noCore =
        complete(
            rejection(
                StatusCodes.FORBIDDEN,
                "this is a worker node, which serves only health and metrics. Ask a core node"));
    return concat(
        path("metrics", () -> get(this::metrics)),
        path("ready", () -> get(() -> asMember(this::ready))),
        open,
        token.map(known -> known.only(ofCluster().orElse(guarded))).orElse(noCore));
  }

  private Route ofCluster() {
    return concat(
        path("status", () -> get(this::status)),
        pathPrefix(
            "cluster",
            () ->
                path(
                    "members",
                    () -> get(() -> complete(json(StatusCodes.OK, MemberList.of(system)))))),
        pathPrefix(
            "search",
            () ->
                post(
                    () ->
                        concat(
                            pathEndOrSingleSlash(
                                () ->
                                    extractRequest(request -> body(body -> submit(body, request)))),
                            search("pause", HostProtocol.Pause::new),
                            search("resume", HostProtocol.Continue::new),
                            search("stop", HttpApi::stop),
                            search("remove", HostProtocol.Remove::new),
                            path("amend", () -> body(this::amend)),
                            path("priority", () -> body(this::prioritize)),
                            path("weight", () -> body(this::weigh))))),
        pathPrefix(
            "nodes",
            () ->
                path(
                    akka.http.javadsl.server.PathMatchers.segment().slash("drain"),
                    name -> post(() -> drain(name)))));
  }

  /** The route by which a core node takes snapshots. */
  Route upload(Uploads uploads) {
    // an archive can be a little larger than its files
    long most = SnapshotArchive.MOST_BYTES + (256 << 20);
    return path(
        "code",
        () ->
            post(
                () ->
                    withSizeLimit(most, () -> extractRequest(request -> save(uploads, request)))));
  }

  private Route save(Uploads uploads, HttpRequest request) {
    InputStream body =
        request
            .entity()
            .getDataBytes()
            .runWith(StreamConverters.asInputStream(UPLOAD_SILENCE), system);
    return completeWithFuture(
        CompletableFuture.supplyAsync(
            () -> saved(uploads, request.getUri().query(), new PushbackInputStream(body, 2)),
            system.dispatchers().lookup(DispatcherSelector.blocking())));
  }

  private static HttpResponse saved(Uploads uploads, Query query, PushbackInputStream body) {
    try (body) {
      HttpResponse response;
      try {
        response = answerUpload(uploads, query, body);
      } catch (IOException e) {
        response =
            rejection(
                StatusCodes.CONFLICT, "the core node cannot save the files: " + FailureText.of(e));
      }
      body.transferTo(OutputStream.nullOutputStream()); // or the client would not read the answer
      return response;
    } catch (IOException e) {
      return rejection(
          StatusCodes.BAD_REQUEST, "the body is incomplete or too long: " + FailureText.of(e));
    }
  }

  private static HttpResponse answerUpload(Uploads uploads, Query query, PushbackInputStream body)
      throws IOException {
    String bytes = query.getOrElse("bytes", "0");
    if (!bytes.matches("\\d{1,18}")) {
      return rejection(
          StatusCodes.BAD_REQUEST, "bytes is %.40s; it must be a whole number".formatted(bytes));
    }
    Optional<String> refusal = uploads.refusal(Long.parseLong(bytes));
    if (refusal.isPresent()) {
      return query.get("path").filter(path -> new File(path).isFile()).isPresent()
          ? json(StatusCodes.OK, new CommandBody.Answer(""))
          : rejection(StatusCodes.CONFLICT, refusal.get());
    }
    byte[] start = body.readNBytes(2);
    if (start.length < 2 || start[0] != 'P' || start[1] != 'K') {
      return rejection(StatusCodes.BAD_REQUEST, "the body must be a ZIP file");
    }
    body.unread(start);
    return json(StatusCodes.OK, new CommandBody.Answer(uploads.save(body)));
  }

  private Route drain(String name) {
    // Akka warns if the answer comes before the body has been read
    return entity(
        akka.http.javadsl.unmarshalling.Unmarshaller.entityToByteString(),
        _ -> command("drain " + name, to -> new HostProtocol.DrainNode(name, to)));
  }

  /** Reads the request's body as a JSON object. A missing body counts as an empty object. */
  private Route body(Function<CommandBody, Route> inner) {
    return entity(
        akka.http.javadsl.unmarshalling.Unmarshaller.entityToString(),
        text -> {
          try {
            return inner.apply(JsonText.read(text.isBlank() ? "{}" : text, CommandBody.class));
          } catch (JsonMappingException e) {
            return badRequest(
                "%s is invalid; expected an object in which run, config and overrides are strings, and priority and weight are whole numbers"
                    .formatted(
                        e.getPath().isEmpty() ? "the body" : e.getPath().get(0).getFieldName()));
          } catch (JsonProcessingException e) {
            return badRequest("no JSON: " + e.getOriginalMessage());
          }
        });
  }

  /** A command for one search. The body may name the search. */
  private Route search(String name, BiFunction<String, ActorRef<Answered>, HostProtocol> command) {
    return path(name, () -> body(body -> command(name, to -> command.apply(body.run(), to))));
  }

  /** Runs a route only if this node is a member of a cluster. */
  private Route asMember(Supplier<Route> inner) {
    return outside
        .get()
        .map(reason -> complete(rejection(StatusCodes.SERVICE_UNAVAILABLE, reason)))
        .orElseGet(inner);
  }

  private Route ready() {
    return disk.stall()
        .map(stall -> complete(rejection(StatusCodes.SERVICE_UNAVAILABLE, stall)))
        .orElseGet(() -> complete("ready"));
  }

  private Route status() {
    return asMember(this::overview);
  }

  private Route overview() {
    return parameterOptional(
        "run",
        run ->
            answer(
                askOverview()
                    .thenApply(
                        all ->
                            json(
                                StatusCodes.OK,
                                ClusterStatus.of(all, run.orElse(""), disk.trouble())))));
  }

  private CompletionStage<Overview> askOverview() {
    return AskPattern.ask(host, HostProtocol.GetOverview::new, STATUS_PATIENCE, system.scheduler());
  }

  /**
   * Serves this node's metrics. The search metrics are the same on every node. To limit duplicates
   * in Prometheus, only the core nodes include them.
   */
  private Route metrics() {
    CompletionStage<Optional<Overview>> overview =
        token.isEmpty() || outside.get().isPresent()
            ? CompletableFuture.completedFuture(Optional.empty())
            : askOverview().thenApply(Optional::of).exceptionally(missing -> Optional.empty());
    return optionalHeaderValueByName(
        "Accept",
        accept ->
            completeWithFuture(
                overview
                    .thenApplyAsync(state -> metrics.page(state, accept.orElse("")), scrapes)
                    .thenApply(
                        page ->
                            HttpResponse.create()
                                .withEntity(
                                    HttpEntities.create(
                                        ContentTypes.parse(page.contentType()),
                                        page.content().getBytes(StandardCharsets.UTF_8))))));
  }

  private static HostProtocol.Stop stop(String run, ActorRef<Answered> to) {
    return new HostProtocol.Stop(run, "a user stopped the search", to);
  }

  private Route submit(CommandBody body, HttpRequest request) {
    String submitter = "%.200s".formatted(sender(request).replaceFirst("^nas \\((.*?)\\)", "$1"));
    String config = body.config();
    if (config == null) {
      return badRequest(
          "config is missing; expected {\"run\": \"name or empty\", \"config\": \"HOCON\","
              + " \"priority\": 0, \"weight\": 1}");
    }
    int priority = Objects.requireNonNullElse(body.priority(), 0);
    int weight = Objects.requireNonNullElse(body.weight(), 1);
    return weight < 1
        ? wrongWeight(weight)
        : command(
            "submit",
            to -> new HostProtocol.Submit(body.run(), config, priority, weight, submitter, to));
  }

  private Route amend(CommandBody body) {
    String config = Objects.requireNonNullElse(body.config(), "");
    String overrides = Objects.requireNonNullElse(body.overrides(), "");
    return command("amend", to -> new HostProtocol.Amend(body.run(), config, overrides, to));
  }

  private Route prioritize(CommandBody body) {
    Integer priority = body.priority();
    return priority == null
        ? badRequest("expected {\"run\": \"name\", \"priority\": 0}")
        : command("priority", to -> new HostProtocol.Prioritize(body.run(), priority, to));
  }

  private Route weigh(CommandBody body) {
    Integer weight = body.weight();
    return weight == null || weight < 1
        ? wrongWeight(weight)
        : command("weight", to -> new HostProtocol.Weigh(body.run(), weight, to));
  }

  private Route wrongWeight(@Nullable Integer weight) {
    return badRequest(
        "the weight is %s; it must be a whole number of at least 1"
            .formatted(Objects.toString(weight, "missing")));
  }

  private Route badRequest(String reason) {
    return complete(rejection(StatusCodes.BAD_REQUEST, reason));
  }

  private Route command(String name, Function<ActorRef<Answered>, HostProtocol> message) {
    return asMember(() -> extractRequest(request -> await(name, request, message)));
  }

  private Route await(
      String name, HttpRequest request, Function<ActorRef<Answered>, HostProtocol> message) {
    boolean reads = Set.of("submit", "resume", "amend").contains(name);
    Supplier<CompletableFuture<HttpResponse>> ask =
        () -> askHost(name, sender(request), reads ? READING : PATIENCE, message);
    if (!reads) {
      return answer(ask.get());
    }
    Optional<String> key = request.getHeader(CommandBody.KEY).map(HttpHeader::value);
    CompletableFuture<HttpResponse> response =
        key.isEmpty() ? ask.get() : commands.computeIfAbsent(key.get(), any -> ask.get());
    key.ifPresent(
        known ->
            system
                .scheduler()
                .scheduleOnce(
                    READING.multipliedBy(2),
                    () -> commands.remove(known),
                    system.executionContext()));
    HttpResponse unfinished =
        rejection(
            key.isPresent() ? StatusCodes.ACCEPTED : StatusCodes.SERVICE_UNAVAILABLE,
            disk.stall()
                    .orElse(
                        "the host of searches still reads the text, or is moving to another node")
                + ". The command may still take effect, so check nas status before you repeat it");
    return answer(
        response.copy().completeOnTimeout(unfinished, PATIENCE.toSeconds(), TimeUnit.SECONDS));
  }

  private CompletableFuture<HttpResponse> askHost(
      String name,
      String sender,
      Duration timeout,
      Function<ActorRef<Answered>, HostProtocol> message) {
    CompletionStage<Answered> answered =
        AskPattern.ask(host, message::apply, timeout, system.scheduler());
    return answered
        .thenApply(
            answer -> {
              RunLogging.of(
                  runOf(message.apply(system.ignoreRef()), answer),
                  () ->
                      LogEvent.COMMAND_ANSWERED.log(
                          LOG, name, sender, answer.done(), answer.message()));
              return answer.done()
                  ? json(StatusCodes.OK, new CommandBody.Answer(answer.message()))
                  : rejection(StatusCodes.CONFLICT, answer.message());
            })
        .toCompletableFuture();
  }

  /** The search that a command names; empty if it names none. */
  private static String runOf(HostProtocol command, Answered answer) {
    if (command instanceof HostProtocol.SearchCommand named) {
      return named.run();
    }
    return command instanceof HostProtocol.Submit && answer.done() ? answer.message() : "";
  }

  /**
   * Returns the client's program name and address. For the {@code nas} client, this includes the
   * user name.
   */
  private static String sender(HttpRequest request) {
    String program =
        request
            .getHeader("User-Agent")
            .map(agent -> agent.value().startsWith("Mozilla/") ? "a browser" : agent.value())
            .orElse("a program");
    return request
        .getAttribute(AttributeKeys.remoteAddress)
        .flatMap(RemoteAddress::getAddress)
        .map(address -> program + " at " + address.getHostAddress())
        .orElse(program);
  }

  private Route answer(CompletionStage<HttpResponse> response) {
    return completeWithFuture(
        response.exceptionally(
            missing ->
                rejection(
                    StatusCodes.SERVICE_UNAVAILABLE,
                    disk.stall()
                        .map(stall -> stall + ". A command may still take effect when it does")
                        .orElse(
                            "the host of searches does not answer; it may be moving to another node"))));
  }

  private static HttpResponse rejection(StatusCode status, String reason) {
    return json(status, new CommandBody.Answer(reason));
  }

  private static HttpResponse json(StatusCode status, Record body) {
    return HttpResponse.create()
        .withStatus(status)
        .withEntity(
            HttpEntities.create(ContentTypes.APPLICATION_JSON, JsonText.write(body) + "\n"));
  }
}
