package org.actornas.protocol.calls;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Runs calls on one native resource, one after another, on an executor for blocking work. The first
 * call opens the resource. The resource is closed after the last call, so that no call uses freed
 * memory.
 *
 * @param <R> the type of the resource. A call must not keep a reference to the resource
 */
public final class NativeCalls<R extends AutoCloseable> {
  private final Supplier<? extends R> open;
  private final Executor executor;
  private final UnaryOperator<Throwable> onFailure;
  private final Runnable afterClose;
  private @Nullable R resource;
  private @Nullable CompletableFuture<Void> closing;
  private @Nullable Thread running;

  /**
   * Creates a queue for a test that controls when the calls run. Other code uses {@code
   * NativeResources#open}.
   *
   * @param open opens the resource, on the executor
   * @param executor runs one task at a time, in the order of submission. A thread pool would run
   *     calls concurrently
   */
  public NativeCalls(Supplier<? extends R> open, Executor executor) {
    this(open, executor, UnaryOperator.identity(), () -> {});
  }

  private NativeCalls(
      Supplier<? extends R> open,
      Executor executor,
      UnaryOperator<Throwable> onFailure,
      Runnable afterClose) {
    this.open = open;
    this.executor = executor;
    this.onFailure = onFailure;
    this.afterClose = afterClose;
  }

  /**
   * Runs the calls on a separate daemon thread, which ends when the resource is closed. A hanging
   * call therefore neither delays calls on other resources nor keeps the process alive.
   *
   * @param name the name of the thread
   * @param onFailure maps an exception thrown by a call to the one that the caller receives
   */
  public static <R extends AutoCloseable> NativeCalls<R> onOwnThread(
      String name, UnaryOperator<Throwable> onFailure, Supplier<? extends R> open) {
    ExecutorService thread =
        Executors.newSingleThreadExecutor(
            task -> {
              Thread made = new Thread(task, name);
              made.setDaemon(true);
              return made;
            });
    return new NativeCalls<>(open, thread, onFailure, thread::shutdown);
  }

  /**
   * Runs a call after all earlier calls, even if those failed. An actor that passes each stage to
   * {@code pipeToSelf} receives the results in the order of its calls.
   *
   * @return a stage that completes with the call's result, on the executor. The stage fails if the
   *     call throws an exception. It fails with an {@link IllegalStateException} if {@link #close}
   *     was already called
   */
  public synchronized <T> CompletionStage<T> call(Function<? super R, ? extends T> call) {
    if (closing != null) {
      return CompletableFuture.failedFuture(new IllegalStateException("closed before the call"));
    }
    return CompletableFuture.supplyAsync(() -> result(call), executor);
  }

  /**
   * Interrupts the running call. This wakes a blocked thread but cannot stop a TensorFlow
   * computation.
   */
  public synchronized void interrupt() {
    if (running != null) {
      running.interrupt();
    }
  }

  /**
   * Interrupts the running call. Then closes the resource, if it is open, after all queued calls
   * have ended.
   *
   * @return a stage that completes when the resource is closed, and fails if it cannot be closed.
   *     Every call of this method returns the same object
   */
  public synchronized CompletionStage<Void> close() {
    if (closing == null) {
      closing = CompletableFuture.runAsync(this::closeResource, executor);
      interrupt();
    }
    return closing;
  }

  /** Whether {@link #close} has closed the resource. */
  public synchronized boolean isClosed() {
    return closing != null && closing.isDone() && !closing.isCompletedExceptionally();
  }

  private synchronized void setRunning(@Nullable Thread thread) {
    running = thread;
    if (thread == null) {
      Thread.interrupted(); // clear the flag so that the next call is not interrupted
    } else if (closing != null) {
      thread.interrupt(); // close() was called while this call waited for its turn
    }
  }

  private <T> T result(Function<? super R, ? extends T> call) {
    setRunning(Thread.currentThread());
    try {
      if (resource == null) { // needs no lock, because calls run one after another
        resource = open.get();
      }
      return call.apply(resource);
    } catch (Throwable failure) { // pass Errors to the caller as well as exceptions
      throw new CompletionException(onFailure.apply(failure));
    } finally {
      setRunning(null);
    }
  }

  private void closeResource() {
    try {
      if (resource != null) {
        resource.close();
      }
    } catch (Exception e) {
      throw new IllegalStateException("a native resource could not be closed", e);
    } finally {
      resource = null;
      afterClose.run();
    }
  }
}
