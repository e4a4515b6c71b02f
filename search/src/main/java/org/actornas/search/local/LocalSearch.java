package org.actornas.search.local;

import akka.actor.typed.ActorSystem;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.actornas.controller.Controller;
import org.actornas.protocol.log.LogEvent;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.SearchActors;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.LifeCycle;
import org.actornas.search.lifecycle.RunningSearch;
import org.actornas.search.lifecycle.SearchRequest;
import org.actornas.search.lifecycle.SearchRunner;
import org.actornas.search.problem.FoundDevices;
import org.actornas.search.problem.SearchParts;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts a whole search in this process: all actors in one actor system. */
public final class LocalSearch implements SearchRunner {
  private static final Logger LOG = LoggerFactory.getLogger(LocalSearch.class);

  @Override
  public RunningSearch start(SearchRequest request) throws SearchFailedException {
    try {
      return begin(request);
    } catch (SearchFailedException e) {
      throw logged(e);
    }
  }

  /** Logs a failure of a search, and returns it for the caller to throw. */
  static SearchFailedException logged(SearchFailedException failure) {
    LogEvent.SEARCH_FAILED.log(
        LOG,
        failure.getCause(),
        failure.reason().name().toLowerCase(Locale.ROOT),
        String.valueOf(failure.getMessage()));
    return failure;
  }

  private static RunningSearch begin(SearchRequest request) throws SearchFailedException {
    SearchConfig config = request.settings();
    FoundDevices.log(config);
    request.workload().log();
    SearchParts parts =
        new SearchParts(
            config, request.run().path(), request.workload(), request.java(), Optional.empty());
    SearchActors.Resources resources = LifeCycle.open(parts, request.run().path(), hostName());
    parts.logStart(config.workers().count());
    CompletableFuture<Controller.Ended> result = new CompletableFuture<>();
    ProgressReport report = new ProgressReport(request.listener(), parts, request.started());
    ActorSystem<SearchGuardian.Command> system =
        ActorSystem.create(
            SearchGuardian.create(parts, resources, report, result), "actor-nas", akka(request));
    return new RunningLocalSearch(
        request, parts, system, resources, result, since(request.started()));
  }

  private static String hostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException e) {
      return "localhost";
    }
  }

  /** The Akka configuration of a search in one process. */
  private static Config akka(SearchRequest request) {
    return request
        .akka()
        .withFallback(ConfigFactory.parseResourcesAnySyntax("local-akka"))
        .withFallback(ConfigFactory.defaultReference())
        .resolve();
  }

  /** Returns the time since an earlier value of {@link System#nanoTime}. */
  static Duration since(long nanoTime) {
    return Duration.ofNanos(System.nanoTime() - nanoTime);
  }
}
