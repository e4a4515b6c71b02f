package org.actornas.cluster;

import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.ActorContext;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import org.actornas.protocol.log.LogEvent;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.tensorflow.NativeResources;
import org.slf4j.Logger;

/**
 * Runs blocking calls for an actor on a separate dispatcher.
 *
 * @param <C> the actor's messages
 */
final class Background<C> {
  private static final Duration CLOSING_LIMIT = Duration.ofSeconds(20);

  private final ActorContext<C> actor;
  private final Executor blocking;

  Background(ActorContext<C> actor) {
    this.actor = actor;
    this.blocking = actor.getSystem().dispatchers().lookup(DispatcherSelector.blocking());
  }

  /**
   * Runs a call and sends the actor its result.
   *
   * @param failed a function that turns the reason for a failure into a message to the actor
   */
  void run(Callable<? extends C> call, Function<String, ? extends C> failed) {
    CompletableFuture<C> done = new CompletableFuture<>();
    blocking.execute(
        () -> {
          try {
            done.complete(call.call());
          } catch (Exception | StackOverflowError | AssertionError | LinkageError e) {
            done.completeExceptionally(e);
          }
        });
    actor.pipeToSelf(
        done, (result, failure) -> failure == null ? result : failed.apply(reason(failure)));
  }

  private static String reason(Throwable failure) {
    Throwable cause =
        failure instanceof CompletionException && failure.getCause() != null
            ? failure.getCause()
            : failure;
    return cause instanceof SearchFailedException || cause instanceof InvalidConfigException
        ? String.valueOf(cause.getMessage())
        : cause.toString();
  }

  /** Closes native resources in the background. Logs any that are still open after a timeout. */
  CompletableFuture<Void> close(NativeResources natives) {
    Logger log = actor.getSystem().log(); // the actor's own logger is not thread-safe
    return CompletableFuture.runAsync(
        () -> {
          try {
            natives
                .close(CLOSING_LIMIT)
                .forEach(left -> LogEvent.NATIVE_NOT_CLOSED.log(log, left.name(), left.reason()));
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        },
        blocking);
  }
}
