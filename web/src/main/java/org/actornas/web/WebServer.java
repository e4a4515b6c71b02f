package org.actornas.web;

import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.http.javadsl.Http;
import akka.http.javadsl.ServerBinding;
import akka.http.javadsl.server.Route;
import com.typesafe.config.ConfigFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.actornas.search.lifecycle.LatestModel;

/** Serves the page for the runs in a folder, without a cluster. */
public final class WebServer implements AutoCloseable {
  private final ActorSystem<Void> system;
  private final String address;
  private final AccessToken token;

  private WebServer(ActorSystem<Void> system, String address, AccessToken token) {
    this.token = token;
    this.system = system;
    this.address = address;
  }

  /**
   * Starts a server with a random token.
   *
   * @param runs the folder of the runs
   * @param port the port; 0 for any free port
   * @param allowedHosts the host names of proxies
   * @param version the program's version and commit
   * @throws ExecutionException if the server can't listen at this address
   */
  public static WebServer start(
      Path runs, String host, int port, List<String> allowedHosts, String version)
      throws ExecutionException, InterruptedException {
    ActorSystem<Void> system =
        ActorSystem.create(
            Behaviors.empty(),
            "web",
            ConfigFactory.parseResourcesAnySyntax("local-akka")
                .withFallback(ConfigFactory.defaultReference())
                .resolve());
    Path folder = runs.toAbsolutePath().normalize();
    RunPages pages =
        new RunPages(
            system,
            folder,
            folder,
            new RunPages.Place(folder.toString(), version, false),
            LatestModel::of);
    AccessToken token = AccessToken.random();
    Route all = new PageFiles(system).route().orElse(token.only(pages.route()));
    try {
      ServerBinding binding =
          Http.get(system)
              .newServerAt(host, port)
              .bind(new KnownHosts(host, allowedHosts, "--allowed-host").only(all))
              .toCompletableFuture()
              .get();
      return new WebServer(
          system,
          "http://%s:%d"
              .formatted(
                  host.contains(":") ? "[" + host + "]" : host, binding.localAddress().getPort()),
          token);
    } catch (ExecutionException | InterruptedException e) {
      system.terminate();
      throw e;
    }
  }

  /** The address of the server, without its token. */
  public String address() {
    return address;
  }

  public AccessToken token() {
    return token;
  }

  /** The address for browsers. They send its fragment, which has the token, to no server. */
  public String link() {
    return address + "/#token=" + token.text();
  }

  /** Stops the server and waits until it has ended. */
  @Override
  public void close() {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().join();
  }
}
