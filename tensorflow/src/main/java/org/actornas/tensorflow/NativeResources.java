package org.actornas.tensorflow;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.actornas.protocol.calls.NativeCalls;
import org.jspecify.annotations.Nullable;

/**
 * The native resources of a search. Each has its own thread. The code that opens a resource also
 * closes it. At the end of a search, {@link #close} closes any remaining resources and reports
 * failures.
 */
public final class NativeResources {
  private final AtomicInteger opening = new AtomicInteger();
  private final Map<String, NativeCalls<?>> calls = new LinkedHashMap<>();
  private final ProcessEnd end;

  /** A resource that was not closed. */
  public record Unclosed(String name, String reason) {}

  /**
   * @param end the handler that ends the process when memory runs out. If the process kept running,
   *     its workers would fail one task after another
   */
  public NativeResources(ProcessEnd end) {
    this.end = end;
  }

  /**
   * Registers a resource and returns its call queue.
   *
   * @param name the name of the resource and its thread. No other open resource may have the same
   *     name
   * @param device the device on which the resource computes
   * @param open opens the resource. It runs on the resource's thread, at the first call
   */
  public synchronized <R extends AutoCloseable> NativeCalls<R> open(
      String name, Device device, Supplier<? extends R> open) {
    calls.values().removeIf(NativeCalls::isClosed);
    NativeCalls<R> opened =
        NativeCalls.onOwnThread(
            name, failure -> examined(failure, name, device), () -> counted(open));
    if (calls.putIfAbsent(name, opened) != null) {
      throw new IllegalStateException("there is a native resource " + name + " already");
    }
    return opened;
  }

  /** Whether a resource is being created, which can take long for a large model. */
  public boolean isOpening() {
    return opening.get() > 0;
  }

  private <R> R counted(Supplier<R> open) {
    opening.incrementAndGet();
    try {
      return open.get();
    } finally {
      opening.decrementAndGet();
    }
  }

  private Throwable examined(Throwable failure, String name, Device device) {
    MemoryFailure found = MemoryFailure.of(failure, device);
    if (found == MemoryFailure.OF_PROCESS) {
      end.outOfMemory(name, failure);
    }
    return found == MemoryFailure.OF_DEVICE ? new DeviceMemoryException(device, failure) : failure;
  }

  /**
   * Closes all open resources and waits until they are closed.
   *
   * @param limit the longest time to wait for all resources together
   * @return the resources that were not closed in time or could not be closed
   */
  public synchronized List<Unclosed> close(Duration limit) throws InterruptedException {
    Map<String, CompletableFuture<Void>> closings = new LinkedHashMap<>();
    calls.forEach((name, resource) -> closings.put(name, resource.close().toCompletableFuture()));
    try {
      CompletableFuture.allOf(closings.values().toArray(CompletableFuture[]::new))
          .get(limit.toNanos(), TimeUnit.NANOSECONDS);
    } catch (TimeoutException | ExecutionException e) {
      // the loop below reports each resource that failed to close
    }
    List<Unclosed> left = new ArrayList<>();
    closings.forEach(
        (name, closing) -> {
          if (!closing.isDone()) {
            left.add(new Unclosed(name, "a call still runs after " + limit.toMillis() + " ms"));
          } else if (closing.isCompletedExceptionally()) {
            left.add(new Unclosed(name, String.valueOf(failureOf(closing))));
          }
        });
    calls.clear();
    return List.copyOf(left);
  }

  private static @Nullable Throwable failureOf(CompletableFuture<Void> closing) {
    return closing.handle((nothing, failure) -> failure).join();
  }
}
