package org.actornas.deploy.serve;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Computes requests on a few threads, in the order of their arrival. */
final class JobQueue implements AutoCloseable {
  private final ThreadPoolExecutor threads;
  private final int maxWaiting;
  private final Set<FutureTask<?>> admitted = ConcurrentHashMap.newKeySet();

  JobQueue(int count, int maxWaiting) {
    this.threads =
        new ThreadPoolExecutor(count, count, 0, TimeUnit.SECONDS, new LinkedBlockingQueue<>());
    this.maxWaiting = maxWaiting;
  }

  /**
   * Starts some work, or lets it wait. Its place is free again before the result completes.
   *
   * @return the end of the work. Cancelling it drops or interrupts the work
   * @throws RequestException if too many wait already
   */
  synchronized CompletableFuture<Boolean> submit(Runnable work) {
    if (admitted.size() - threads.getCorePoolSize() >= maxWaiting) {
      throw new RequestException(
          429,
          "The server is busy, and lets at most %,d requests wait (--max-waiting). Try again later."
              .formatted(maxWaiting));
    }
    CompletableFuture<Boolean> end = new CompletableFuture<>();
    FutureTask<Boolean> task =
        new FutureTask<>(work, true) {
          @Override
          protected void done() {
            admitted.remove(this);
            threads.remove(this);
            try {
              end.complete(get());
            } catch (ExecutionException | CancellationException | InterruptedException e) {
              end.completeExceptionally(e);
            }
          }
        };
    admitted.add(task);
    threads.execute(task);
    var _ = end.whenComplete((done, failure) -> task.cancel(true));
    return end;
  }

  ObjectNode health() {
    return JsonNodeFactory.instance
        .objectNode()
        .put("status", "ok")
        .put("running", threads.getActiveCount())
        .put("waiting", threads.getQueue().size());
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
