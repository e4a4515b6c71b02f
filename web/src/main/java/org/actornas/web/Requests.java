package org.actornas.web;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.http.javadsl.model.ContentTypes;
import akka.http.javadsl.model.HttpEntities;
import akka.http.javadsl.model.HttpResponse;
import akka.http.javadsl.model.StatusCode;
import akka.http.javadsl.model.StatusCodes;
import akka.http.javadsl.model.headers.RawHeader;
import akka.http.javadsl.server.AllDirectives;
import akka.http.javadsl.server.Route;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.actornas.protocol.architecture.UnrepresentableArchitectureException;
import org.actornas.runs.UnreadableRunException;
import org.actornas.runs.json.JsonText;
import org.actornas.search.evidence.IncomparableRunsException;

/**
 * Runs request handlers that may block, and reports failures as JSON with a message. A browser's
 * tab gets the plain message.
 */
final class Requests extends AllDirectives {
  private final Executor blocking;

  /** Computes an answer from the parameters of a request. */
  @FunctionalInterface
  interface Answer<T> {
    T of(Parameters parameters) throws Exception;
  }

  /** A run or a file does not exist. */
  static final class MissingException extends Exception {
    MissingException(String message) {
      super(message);
    }
  }

  Requests(ActorSystem<?> system) {
    blocking = system.dispatchers().lookup(DispatcherSelector.blocking());
  }

  Executor blocking() {
    return blocking;
  }

  /** Creates a route that answers with a record as JSON. */
  Route json(String path, Answer<?> answer) {
    return path(path, () -> response(p -> file("application/json", JsonText.write(answer.of(p)))));
  }

  Route response(Answer<HttpResponse> answer) {
    return response(answer, blocking);
  }

  Route response(Answer<HttpResponse> answer, Executor executor) {
    return optionalHeaderValueByName(
        "Accept",
        accepted ->
            parameterMultiMap(
                parameters -> {
                  boolean isTab = accepted.orElse("").startsWith("text/html");
                  return completeWithFuture(
                      CompletableFuture.supplyAsync(
                          () -> answered(answer, new Parameters(parameters), isTab), executor));
                }));
  }

  private static HttpResponse answered(
      Answer<HttpResponse> answer, Parameters parameters, boolean isTab) {
    try {
      return answer.of(parameters);
    } catch (MissingException e) {
      return failure(StatusCodes.NOT_FOUND, e, isTab);
    } catch (UnreadableRunException
        | IncomparableRunsException
        | UnrepresentableArchitectureException e) {
      return failure(StatusCodes.UNPROCESSABLE_CONTENT, e, isTab);
    } catch (IllegalArgumentException e) {
      return failure(StatusCodes.BAD_REQUEST, e, isTab);
    } catch (Exception e) {
      return failure(StatusCodes.INTERNAL_SERVER_ERROR, e, isTab);
    }
  }

  private static HttpResponse failure(StatusCode status, Exception e, boolean isTab) {
    String message = e instanceof IOException ? e.toString() : String.valueOf(e.getMessage());
    return (isTab
            ? file("text/plain; charset=UTF-8", message)
            : file("application/json", JsonText.write(Map.of("message", message))))
        .withStatus(status);
  }

  static HttpResponse file(String type, String content) {
    return file(type, content.getBytes(StandardCharsets.UTF_8));
  }

  static HttpResponse file(String type, byte[] content) {
    return HttpResponse.create().withEntity(HttpEntities.create(ContentTypes.parse(type), content));
  }

  /** The header that makes a browser save an answer as a file. */
  static RawHeader attachment(String name) {
    return RawHeader.create(
        "Content-Disposition",
        "attachment; filename=\"%s\"".formatted(name.replaceAll("[^\\w.-]", "-")));
  }
}
