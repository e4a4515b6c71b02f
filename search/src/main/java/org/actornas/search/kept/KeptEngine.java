package org.actornas.search.kept;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.actornas.protocol.calls.NativeCalls;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.transfer.FolderCopier;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.Workload;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The engine of one worker, on a thread that outlives that worker. A trial can therefore run on
 * while its search has no leader, and the next worker with the same number takes it over.
 * Thread-safe.
 */
final class KeptEngine {
  private static final Logger LOG = LoggerFactory.getLogger(KeptEngine.class);

  /** How often the program's progress is passed on. Leases are renewed far less often. */
  private static final int PROGRESS_MILLIS = 50;

  private final AtomicLong progress = new AtomicLong();
  private final Optional<FolderCopier> copier;
  private final NativeCalls<Engine> calls;

  /** The events of a kept trial, which the next worker receives. */
  private final List<Consumer<Engine.Listener>> missed = new ArrayList<>();

  private Optional<Running> running = Optional.empty();

  /** Empty while the trial is kept. */
  private Optional<Engine.Listener> worker = Optional.empty();

  private boolean isStopped;

  private record Running(Work.Evaluate work, CompletableFuture<Outcome.Evaluated> result) {}

  /**
   * @param threads gives the engine its thread
   */
  KeptEngine(
      Workload workload,
      Workload.Seat seat,
      Function<Supplier<Engine>, NativeCalls<Engine>> threads) {
    this.copier = seat.copier().map(FolderCopier::copy);
    this.calls =
        threads.apply(
            () -> workload.engine(new Workload.Seat(seat.session(), progress, seat.run(), copier)));
  }

  /** Parts the running trial from its worker, if there is one. */
  synchronized void keep() {
    if (running.isPresent() && worker.isPresent()) {
      worker = Optional.empty();
      copier.ifPresent(FolderCopier::loseLeader);
      LogEvent.TRIAL_KEPT.log(LOG, running.get().work().minibatch());
    }
  }

  synchronized boolean isKept() {
    return running.isPresent() && worker.isEmpty();
  }

  synchronized boolean keeps(Work.Evaluate work) {
    return isKept() && running.orElseThrow().work().equals(work);
  }

  /** Runs a trial, or takes over the kept one. An interrupt ends the trial unless it is kept. */
  Outcome.Evaluated evaluate(Work.Evaluate work, Workload.Seat seat, Engine.Listener listener) {
    CompletableFuture<Outcome.Evaluated> result = join(work, seat, listener);
    synchronized (this) {
      while (!result.isDone() || isKept()) {
        try {
          wait(PROGRESS_MILLIS);
        } catch (InterruptedException e) {
          interrupt();
        }
        seat.progress().addAndGet(progress.getAndSet(0));
      }
      running = Optional.empty();
    }
    return result.join();
  }

  private synchronized CompletableFuture<Outcome.Evaluated> join(
      Work.Evaluate work, Workload.Seat seat, Engine.Listener listener) {
    worker = Optional.of(listener);
    if (running.isPresent()) {
      copier.ifPresent(own -> seat.copier().ifPresent(own::follow));
      LogEvent.TRIAL_REJOINED.log(LOG, work.minibatch());
      missed.forEach(event -> event.accept(listener));
      missed.clear();
    } else {
      isStopped = false;
      CompletableFuture<Outcome.Evaluated> result =
          calls
              .call(engine -> unlessStopped(engine).evaluate(work, 0, new Relay()))
              .toCompletableFuture();
      var _ = result.whenComplete((outcome, failure) -> wake());
      running = Optional.of(new Running(work, result));
    }
    return running.orElseThrow().result();
  }

  private synchronized void interrupt() {
    if (isKept()) {
      throw new CancellationException("the trial runs on without its worker");
    }
    isStopped = true;
    calls.interrupt();
  }

  /** A call that has yet to begin would miss the interrupt. */
  private synchronized Engine unlessStopped(Engine engine) {
    if (isStopped) {
      throw new CancellationException("the trial was stopped");
    }
    return engine;
  }

  private synchronized void wake() {
    notifyAll();
  }

  private synchronized void tell(Consumer<Engine.Listener> event) {
    worker.ifPresentOrElse(event, () -> missed.add(event));
  }

  private final class Relay implements Engine.Listener {
    @Override
    public void nearlyDone() {
      tell(Engine.Listener::nearlyDone);
    }

    @Override
    public void reached(int rung, Report report) {
      tell(listener -> listener.reached(rung, report));
    }
  }

  /** Ends the program, and waits until it is gone. */
  void close() {
    calls.close().toCompletableFuture().join();
  }
}
