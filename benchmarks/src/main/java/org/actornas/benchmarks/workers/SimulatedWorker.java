package org.actornas.benchmarks.workers;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import org.actornas.benchmarks.harness.Unanswered;
import org.actornas.controller.core.ControllerCore;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.work.WorkerDescription;
import org.actornas.search.problem.SearchParts;
import org.actornas.tensorflow.Device;
import org.actornas.transfer.Compression;
import org.actornas.worker.lease.WorkerAction;
import org.actornas.worker.lease.WorkerCore;
import org.slf4j.helpers.NOPLogger;

/** The real {@link WorkerCore} and {@link Compression}, on a node of their own in virtual time. */
final class SimulatedWorker implements Consumer<WorkerProtocol>, AutoCloseable {

  /** The nanoseconds of a message from one node to another. */
  private static final long LATENCY = 250_000;

  private final VirtualTime time;
  private final SimulatedLeader leader;
  private final WorkerDescription description;
  private final WorkerCore core;
  private final SimulatedEngine engine;
  private final Compression compression;
  private final VirtualTime.Lane packing;

  /** The requests to the store, which go one at a time. */
  private final Deque<Runnable> requests = new ArrayDeque<>();

  private final Map<String, WorkerAction.Remind> reminders = new HashMap<>();
  private long waitedForStore;

  SimulatedWorker(
      VirtualTime time,
      SimulatedLeader leader,
      SearchParts parts,
      String id,
      DoubleSupplier slowness) {
    this.time = time;
    this.leader = leader;
    this.description = new WorkerDescription(id, "cpu", parts.corpusHash());
    this.core =
        new WorkerCore(
            id, parts.workerSettings(), parts::blocksOf, time::now, () -> NOPLogger.NOP_LOGGER);
    this.engine =
        new SimulatedEngine(
            time, parts.engine(Device.CPU, new AtomicLong()), this::handle, slowness);
    this.compression = new Compression(parts.supernet().orElseThrow());
    this.packing = time.new Lane();
  }

  void start() {
    handle(worker -> {});
  }

  @Override
  public void accept(WorkerProtocol message) {
    time.after(LATENCY, () -> handle(worker -> worker.onMessage(message)));
  }

  private void handle(Consumer<WorkerCore> event) {
    event.accept(core);
    core.actions().forEach(this::act);
  }

  private void send(Consumer<ControllerCore<Consumer<WorkerProtocol>>> message) {
    time.after(LATENCY, () -> leader.tell(message));
  }

  private void act(WorkerAction action) {
    if (action instanceof WorkerAction.Request request) {
      send(
          controller ->
              controller.onRequest(description, request.currentLease(), this, time.now()));
    } else if (action instanceof WorkerAction.Renew renew) {
      send(controller -> controller.onRenew(renew.lease(), description.id(), this, time.now()));
    } else if (action instanceof WorkerAction.ReportSteps steps) {
      send(
          controller ->
              controller.onSteps(steps.lease(), description.id(), steps.tally(), this, time.now()));
    } else if (action instanceof WorkerAction.Report report) {
      Duration transfer = Duration.ofNanos(waitedForStore);
      waitedForStore = 0;
      send(
          controller ->
              controller.onDone(
                  report.lease(), description.id(), report.outcome(), transfer, time.now()));
    } else if (action instanceof WorkerAction.Pull pull) {
      ask(answer -> pull(Unanswered.pull(pull), answer));
    } else if (action instanceof WorkerAction.Push push) {
      ask(answer -> push(Unanswered.push(push), answer));
    } else if (action instanceof WorkerAction.Average own) {
      ask(answer -> leader.average(Unanswered.average(own), answer));
    } else if (action instanceof WorkerAction.Compute compute) {
      engine.compute(compute);
    } else if (action instanceof WorkerAction.Resume resume) {
      engine.resume(resume.mean());
    } else if (action instanceof WorkerAction.Remind remind) {
      reminders.put(remind.name(), remind);
      time.after(
          remind.delay().toNanos(),
          () -> {
            if (reminders.remove(remind.name(), remind)) {
              handle(worker -> remind.action().run());
            }
          });
    } else if (!(action instanceof WorkerAction.End)) {
      throw new IllegalStateException("A healthy worker does not do this: " + action);
    }
  }

  /**
   * @param request sends a request, and passes the answer to its argument
   */
  private void ask(Consumer<Consumer<WeightsProtocol.Answer>> request) {
    long asked = time.now();
    Consumer<WeightsProtocol.Answer> answered =
        answer ->
            time.after(
                LATENCY,
                () -> {
                  waitedForStore += time.now() - asked;
                  requests.remove();
                  Optional.ofNullable(requests.peek()).ifPresent(Runnable::run);
                  handle(worker -> worker.onAnswer(answer));
                });
    requests.add(() -> time.after(LATENCY, () -> request.accept(answered)));
    if (requests.size() == 1) {
      requests.element().run();
    }
  }

  private void pull(WeightsProtocol.Pull pull, Consumer<WeightsProtocol.Answer> answer) {
    leader.pull(
        compression.sent(pull),
        pulled -> packing.compute(() -> compression.received(pull, pulled), answer::accept));
  }

  private void push(WeightsProtocol.Push push, Consumer<WeightsProtocol.Answer> answer) {
    packing.compute(
        () -> compression.sent(push),
        sent ->
            leader.push(
                sent,
                pushed -> {
                  compression.received(push, pushed);
                  answer.accept(pushed);
                }));
  }

  @Override
  public void close() {
    engine.close();
  }
}
