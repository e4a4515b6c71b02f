package org.actornas.search.local;

import akka.actor.typed.ActorSystem;
import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.actornas.checkpoint.UnfitFilesException;
import org.actornas.controller.Controller;
import org.actornas.protocol.log.LogEvent;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.runs.Summary;
import org.actornas.search.SearchActors;
import org.actornas.search.Version;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.FinishedRun;
import org.actornas.search.lifecycle.RunningSearch;
import org.actornas.search.lifecycle.SearchRequest;
import org.actornas.search.problem.SearchParts;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.NativeResources;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A running search in this process. */
final class RunningLocalSearch implements RunningSearch {
  private static final Logger LOG = LoggerFactory.getLogger(RunningLocalSearch.class);

  /**
   * How long shutdown waits for running TensorFlow calls. Calls normally take much less time, so
   * only a hung call is abandoned.
   */
  private static final Duration CLOSING_LIMIT = Duration.ofSeconds(20);

  private final SearchRequest request;
  private final SearchParts parts;
  private final ActorSystem<SearchGuardian.Command> system;
  private final SearchActors.Resources resources;
  private final CompletableFuture<Controller.Ended> result;
  private final Duration preparing;
  private final Instant started;

  RunningLocalSearch(
      SearchRequest request,
      SearchParts parts,
      ActorSystem<SearchGuardian.Command> system,
      SearchActors.Resources resources,
      CompletableFuture<Controller.Ended> result,
      Duration preparing) {
    this.request = request;
    this.parts = parts;
    this.system = system;
    this.resources = resources;
    this.result = result;
    this.preparing = preparing;
    this.started = Instant.now().minus(preparing);
    // unblocks waiting callers if the actor system ends unexpectedly
    var _ =
        system
            .getWhenTerminated()
            .thenRun(
                () ->
                    result.completeExceptionally(
                        new IllegalStateException("the actor system has ended; see the log")));
  }

  @Override
  public void stop(String reason) {
    system.tell(new SearchGuardian.Stop(reason));
  }

  @Override
  public Summary await() throws SearchFailedException, InterruptedException {
    try {
      return awaitEnd();
    } catch (SearchFailedException e) {
      throw LocalSearch.logged(e);
    }
  }

  private Summary awaitEnd() throws SearchFailedException, InterruptedException {
    Controller.Ended ended;
    try {
      ended = result.get();
    } catch (ExecutionException e) {
      Throwable cause = e.getCause() == null ? e : e.getCause();
      throw brokenOff(cause);
    } finally {
      terminate();
    }
    SearchConfig.Workers workers = request.settings().workers();
    return new FinishedRun(
            request.run().id(), Version.current(), resources.storage().fence(), parts)
        .write(
            ended,
            started,
            preparing,
            workers.count(),
            workers.devices().stream().map(Device::text).distinct().toList());
  }

  private SearchFailedException brokenOff(Throwable cause) {
    for (Throwable deeper = cause; deeper != null; deeper = deeper.getCause()) {
      if (deeper instanceof UnfitFilesException unfit) {
        return new SearchFailedException(
            Reason.FILES,
            "the run in %s cannot be resumed: %s"
                .formatted(request.run().path(), unfit.getMessage()),
            cause);
      }
    }
    return new SearchFailedException(
        Reason.SEARCH, "the search broke off: " + cause.getMessage(), cause);
  }

  /** Stops all actors and waits until they have released their files and native memory. */
  private void terminate() throws InterruptedException {
    system.terminate();
    try {
      system.getWhenTerminated().toCompletableFuture().get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("the actor system did not end", e);
    }
    for (NativeResources.Unclosed left : resources.natives().close(CLOSING_LIMIT)) {
      LogEvent.NATIVE_NOT_CLOSED.log(LOG, left.name(), left.reason());
    }
  }
}
