package org.actornas.deploy.serve;

import akka.Done;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.http.javadsl.Http;
import akka.http.javadsl.IncomingConnection;
import akka.http.javadsl.model.HttpRequest;
import akka.stream.SystemMaterializer;
import akka.stream.javadsl.Flow;
import akka.stream.javadsl.Sink;
import com.typesafe.config.ConfigFactory;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import org.actornas.languagemodel.inference.ExportedModel;

/** Serves one model, and a page to try it. */
public final class ModelServer implements AutoCloseable {
  /**
   * A request may wait and compute for long. Akka notices that a client has left only while it
   * reads from the connection, so it must expect a second request.
   */
  private static final String SETTINGS =
      """
      akka.http.server {
        request-timeout = off
        idle-timeout = 1 hour
        pipelining-limit = 2
        socket-options.tcp-no-delay = on
        parsing.modeled-header-parsing = off
      }
      """;

  private final ActorSystem<Void> system =
      ActorSystem.create(
          Behaviors.empty(),
          "serve",
          ConfigFactory.parseString(SETTINGS)
              .withFallback(ConfigFactory.parseResourcesAnySyntax("local-akka"))
              .withFallback(ConfigFactory.defaultReference())
              .resolve());
  private final ServerOptions options;
  private final ServedModel model;
  private final JobQueue queue;

  /** Prepares a server. The caller closes it, and then the model. */
  public ModelServer(ExportedModel model, String name, ServerOptions options) {
    this.options = options;
    this.model = new ServedModel(model, name, options.limits());
    this.queue = new JobQueue(options.limits().threads(), options.limits().waiting());
  }

  /**
   * Begins to listen, and returns the port.
   *
   * @throws ExecutionException if the server can't listen at its address
   */
  public int listen() throws ExecutionException, InterruptedException {
    return Http.get(system)
        .newServerAt(options.host().getHostAddress(), options.port())
        .connectionSource()
        .mapAsyncUnordered(options.limits().connections(), this::accept)
        .to(Sink.ignore())
        .run(system)
        .toCompletableFuture()
        .get()
        .localAddress()
        .getPort();
  }

  /** Returns the end of the connection. Its failure must not end the server. */
  private CompletionStage<Done> accept(IncomingConnection connection) {
    ModelRoutes routes = new ModelRoutes(system, options, model, queue);
    return connection
        .handleWith(
            Flow.of(HttpRequest.class)
                .watchTermination(
                    (none, end) -> end.whenComplete((done, failure) -> routes.clientLeft()))
                .mapAsync(2, routes.route().handler(system)),
            SystemMaterializer.get(system).materializer())
        .exceptionally(failure -> Done.done());
  }

  @Override
  public void close() {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
    queue.close();
  }
}
