package org.actornas.benchmarks.workers;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Work;
import org.actornas.transfer.DaemonThreads;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.lease.LeasedTask;
import org.actornas.worker.lease.TaskListener;
import org.actornas.worker.lease.WorkerAction;
import org.actornas.worker.lease.WorkerCore;

/**
 * A real engine in virtual time. The simulation stands still while the engine computes, and then
 * lets that much virtual time pass. So each of any number of engines has a core of its own.
 */
final class SimulatedEngine implements AutoCloseable {
  private final VirtualTime time;
  private final Engine engine;
  private final Receiver worker;
  private final DoubleSupplier slowness;

  /** The real time at which the engine has begun to compute. */
  private volatile long began;

  /** An engine waits for its team in the middle of a call, so the call needs a thread. */
  private final ExecutorService thread =
      Executors.newSingleThreadExecutor(DaemonThreads.named("engine"));

  private final BlockingQueue<Notice> notices = new LinkedBlockingQueue<>();
  private final BlockingQueue<List<BlockDelta>> means = new LinkedBlockingQueue<>();
  private final Deque<WorkerAction.Compute> waiting = new ArrayDeque<>();

  /** Receives the events of the engine, in virtual time. */
  interface Receiver {
    void handle(Consumer<WorkerCore> event);
  }

  /**
   * @param halts whether the engine has stopped computing
   */
  private record Notice(long nanos, boolean halts, Consumer<WorkerCore> event) {}

  /**
   * @param slowness the factor on the time of each computation
   */
  SimulatedEngine(VirtualTime time, Engine engine, Receiver worker, DoubleSupplier slowness) {
    this.slowness = slowness;
    this.time = time;
    this.engine = engine;
    this.worker = worker;
  }

  void compute(WorkerAction.Compute compute) {
    waiting.add(compute);
    if (waiting.size() == 1) {
      begin(compute);
    }
  }

  void resume(List<BlockDelta> mean) {
    follow(() -> means.add(mean));
  }

  private void begin(WorkerAction.Compute compute) {
    Work work = compute.work();
    follow(() -> thread.execute(() -> call(compute, work)));
  }

  private void follow(Runnable start) {
    began = System.nanoTime();
    start.run();
    Notice last;
    do {
      Notice notice = take(notices);
      time.after(taken(notice.nanos()), () -> worker.handle(notice.event()));
      last = notice;
    } while (!last.halts());
  }

  private void call(WorkerAction.Compute compute, Work work) {
    Consumer<WorkerCore> result = result(compute, work);
    notices.add(
        new Notice(
            System.nanoTime(),
            true,
            core -> {
              result.accept(core);
              waiting.remove();
              Optional.ofNullable(waiting.peek()).ifPresent(this::begin);
            }));
  }

  private Consumer<WorkerCore> result(WorkerAction.Compute compute, Work work) {
    LeasedTask task = compute.task();
    try {
      engine.install(compute.pulled().changed());
      if (work instanceof Work.TrainShared train) {
        Engine.Training training = engine.train(train, compute.base(), listener(task));
        return core -> core.onTrained(task, training);
      }
      Outcome.Evaluated outcome =
          engine.assess(work, compute.pulled().storeVersion(), listener(task));
      return core -> core.onEvaluated(task, outcome);
    } catch (RuntimeException e) {
      return core -> {
        throw new IllegalStateException("An engine has failed.", e);
      };
    }
  }

  private Engine.Listener listener(LeasedTask task) {
    TaskListener.Mailbox mailbox =
        new TaskListener.Mailbox() {
          @Override
          public void tell(Consumer<WorkerCore> event) {
            notices.add(new Notice(System.nanoTime(), false, event));
          }

          @Override
          public List<BlockDelta> ask(Consumer<WorkerCore> meeting) {
            notices.add(new Notice(System.nanoTime(), true, meeting));
            return take(means);
          }
        };
    return new TaskListener(task, mailbox, () -> time.now() + taken(System.nanoTime()));
  }

  private long taken(long realTime) {
    return (long) (slowness.getAsDouble() * (double) (realTime - began));
  }

  private static <T> T take(BlockingQueue<T> queue) {
    try {
      return queue.take();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new CancellationException("The simulation was interrupted.");
    }
  }

  @Override
  public void close() {
    thread.shutdownNow();
    engine.close();
  }
}
