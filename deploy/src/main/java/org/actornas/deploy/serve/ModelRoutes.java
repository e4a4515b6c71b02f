package org.actornas.deploy.serve;

import akka.actor.typed.ActorSystem;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpEntity;
import akka.http.javadsl.model.HttpRequest;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.MediaTypes;
import akka.http.javadsl.model.headers.RawHeader;
import akka.http.javadsl.server.AllDirectives;
import akka.http.javadsl.server.ExceptionHandler;
import akka.http.javadsl.server.PathMatchers;
import akka.http.javadsl.server.Route;
import akka.http.scaladsl.model.EntityStreamSizeException;
import akka.stream.OverflowStrategy;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.actornas.deploy.serve.ServedModel.Delivery;
import org.actornas.deploy.serve.ServedModel.Job;
import org.actornas.web.Assets;
import org.actornas.web.KnownHosts;

/** The routes for one connection. */
final class ModelRoutes extends AllDirectives {
  private static final long UPLOAD_MILLIS = 60_000;
  private static final String ROUTES =
      "The routes are GET /v1/models, and POST /v1/completions, /v1/chat/completions, /v1/responses, /v1/score and /v1/words.";

  private final ActorSystem<?> system;
  private final ServerOptions options;
  private final ServedModel model;
  private final JobQueue queue;
  private final List<CompletableFuture<?>> jobs = new CopyOnWriteArrayList<>();
  private volatile boolean hasLeft;

  ModelRoutes(ActorSystem<?> system, ServerOptions options, ServedModel model, JobQueue queue) {
    this.system = system;
    this.options = options;
    this.model = model;
    this.queue = queue;
  }

  /** Ends the work for this connection. */
  void clientLeft() {
    hasLeft = true;
    jobs.forEach(job -> job.cancel(true));
  }

  Route route() {
    Route all =
        concat(
            pathSingleSlash(() -> get(() -> asset("playground.html"))),
            path(
                PathMatchers.segment("assets").slash(PathMatchers.segment()),
                name -> get(() -> asset(name))),
            path("health", () -> get(() -> complete(json(queue.health())))),
            pathPrefix("v1", () -> extractRequest(this::api)));
    Route known =
        options.host().isLoopbackAddress()
            ? new KnownHosts("localhost", options.allowedHosts(), "--allowed-host").only(all)
            : all;
    return new AllowedOrigins(options.allowedOrigins())
        .around(
            mapResponse(
                ModelRoutes::inApiForm,
                () ->
                    handleExceptions(
                            ExceptionHandler.newBuilder()
                                .matchAny(e -> complete(error(explained(e))))
                                .build(),
                            () -> known)
                        .seal()));
  }

  private Route api(HttpRequest request) {
    requireKey(request);
    return concat(
        path("models", () -> get(() -> complete(json(model.list())))),
        path(
            PathMatchers.segment("models").slash(PathMatchers.segment()),
            name -> get(() -> complete(json(model.describe(name))))),
        path("completions", () -> job(request, body -> model.completion(body, false))),
        path(
            PathMatchers.segment("chat").slash("completions"),
            () -> job(request, body -> model.completion(body, true))),
        path("responses", () -> job(request, model::response)),
        path("score", () -> job(request, model::score)),
        path("words", () -> job(request, model::words)));
  }

  private void requireKey(HttpRequest request) {
    byte[] given =
        request
            .getHeader("Authorization")
            .map(header -> header.value().replaceFirst("(?i)^Bearer ", ""))
            .orElse("")
            .getBytes(StandardCharsets.UTF_8);
    if (options
        .key()
        .filter(key -> !MessageDigest.isEqual(given, key.getBytes(StandardCharsets.UTF_8)))
        .isPresent()) {
      throw new RequestException(
          401, "The API key is missing or wrong. Send it in the header Authorization: Bearer KEY.");
    }
  }

  private Route job(HttpRequest request, Function<RequestBody, Job> checked) {
    return post(
        () -> {
          // A browser lets any site send a form, but asks the server before it sends JSON.
          if (request.getHeader("Origin").isPresent()
              && !request.entity().getContentType().mediaType().subType().equals("json")) {
            throw new RequestException(
                415, "A request from a web page must have the Content-Type application/json.");
          }
          int most = options.limits().bytes();
          return completeWithFuture(
              request
                  .entity()
                  .withSizeLimit(most)
                  .toStrict(UPLOAD_MILLIS, Long.MAX_VALUE, system)
                  .thenApplyAsync(
                      body -> checked.apply(RequestBody.parse(body.getData().toArray())))
                  .thenCompose(
                      job ->
                          job.delivery() != Delivery.WHOLE
                              ? CompletableFuture.completedFuture(events(job))
                              : whole(job)));
        });
  }

  private CompletableFuture<?> start(Job job, Consumer<ObjectNode> out) {
    CompletableFuture<?> end = queue.submit(() -> job.work().accept(out));
    jobs.removeIf(CompletableFuture::isDone);
    jobs.add(end);
    if (hasLeft) {
      clientLeft();
    }
    return end;
  }

  private CompletableFuture<HttpResponse> whole(Job job) {
    CompletableFuture<HttpResponse> response = new CompletableFuture<>();
    return start(job, json -> response.complete(json(json))).thenCompose(done -> response);
  }

  /** Sends server-sent events. Those for a slow client pile up, so that it holds no thread. */
  private HttpResponse events(Job job) {
    var stream =
        Source.<ByteString>queue(1, OverflowStrategy.backpressure(), 2)
            .conflate(ByteString::concat)
            .preMaterialize(system);
    Function<String, CompletionStage<?>> send =
        text -> stream.first().offer(ByteString.fromString(text));
    String end = job.delivery() == Delivery.CHUNKS ? "data: [DONE]\n\n" : "";
    try {
      var _ =
          start(job, chunk -> send.apply(event(job, chunk)).toCompletableFuture().join())
              .handle(
                  (done, failure) ->
                      send.apply(
                              failure == null
                                  ? end
                                  : event(job, explained(failure).json().put("type", "error")))
                          .thenRun(stream.first()::complete));
    } catch (RequestException e) {
      stream.first().complete();
      throw e;
    }
    return HttpResponse.create()
        .addHeader(RawHeader.create("Cache-Control", "no-cache"))
        .addHeader(RawHeader.create("X-Accel-Buffering", "no")) // or else nginx collects the events
        .withEntity(
            HttpEntities.createChunked(
                MediaTypes.TEXT_EVENT_STREAM.toContentType(), stream.second()));
  }

  private static String event(Job job, ObjectNode data) {
    String name = "event: " + data.path("type").asText() + "\n";
    return (job.delivery() == Delivery.EVENTS ? name : "") + "data: " + data + "\n\n";
  }

  private Route asset(String name) {
    try {
      return Assets.response(name).<Route>map(this::complete).orElseGet(this::reject);
    } catch (IOException e) {
      return failWith(e);
    }
  }

  private RequestException explained(Throwable failure) {
    return switch (failure) {
      case RequestException known -> known;
      case EntityStreamSizeException _ ->
          new RequestException(
              413,
              "The body has more than %,d bytes, which is the limit of this server (--max-request-bytes)."
                  .formatted(options.limits().bytes()));
      case TimeoutException _ ->
          new RequestException(408, "The body has not arrived within a minute.");
      default ->
          failure.getCause() != null
              ? explained(failure.getCause())
              : new RequestException(500, "The request has failed: " + failure);
    };
  }

  /** Akka and the check of the host name answer in plain text. */
  private static HttpResponse inApiForm(HttpResponse response) {
    return response.status().isFailure()
            && response.entity() instanceof HttpEntity.Strict text
            && text.getContentType().mediaType().isText()
        ? error(
                new RequestException(
                    response.status().intValue(),
                    text.getData().utf8String()
                        + (response.status().intValue() == 404 ? " " + ROUTES : "")))
            .addHeaders(response.getHeaders())
        : response;
  }

  private static HttpResponse error(RequestException e) {
    return json(e.json()).withStatus(e.status());
  }

  private static HttpResponse json(ObjectNode json) {
    return HttpResponse.create().withEntity(ContentTypes.APPLICATION_JSON, json + "\n");
  }
}
