package org.actornas.benchmarks.workers;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.actornas.benchmarks.harness.Unanswered;
import org.actornas.controller.core.ControllerCore;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.transfer.Compression;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Work;
import org.actornas.protocol.work.WorkerDescription;
import org.actornas.search.problem.SearchParts;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.lease.LeasedTask;
import org.actornas.worker.lease.WorkerAction;
import org.actornas.worker.lease.WorkerCore;
import org.slf4j.helpers.NOPLogger;

/** The real {@link WorkerCore} and {@link Compression}, with an engine that only takes time. */
final class SimulatedGpu implements Consumer<WorkerProtocol> {

  /** The time of a message from one node to another. */
  private static final long LATENCY = SimulatedLeader.MILLISECOND / 4;

  private final VirtualTime time;
  private final SimulatedLeader leader;
  private final WorkerDescription description;
  private final int slowness;
  private final WorkerCore core;
  private final VirtualTime.Lane engine;
  private final SimulatedHardware hardware;
  private final Compression compression;
  private final Set<BlockName> drawn = new HashSet<>();

  /** The requests to the store, which go one at a time. */
  private final Deque<Runnable> requests = new ArrayDeque<>();

  private final Map<String, WorkerAction.Remind> reminders = new HashMap<>();
  private long waitedForStore;

  /**
   * @param slowness how many times as long as usual this worker computes
   */
  SimulatedGpu(
      VirtualTime time,
      SimulatedLeader leader,
      SearchParts parts,
      SimulatedHardware hardware,
      String id,
      int slowness) {
    this.hardware = hardware;
    this.compression = new Compression(leader.tiny());
    this.time = time;
    this.leader = leader;
    this.description = new WorkerDescription(id, "gpu:0", parts.corpusHash());
    this.slowness = slowness;
    this.engine = time.new Lane();
    this.core =
        new WorkerCore(
            id, parts.workerSettings(), parts::blocksOf, time::now, () -> NOPLogger.NOP_LOGGER);
  }

  void start() {
    handle(() -> {});
  }

  @Override
  public void accept(WorkerProtocol message) {
    time.after(LATENCY, () -> handle(() -> core.onMessage(message)));
  }

  private void handle(Runnable event) {
    event.run();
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
    } else if (action instanceof WorkerAction.Report report) {
      Duration transfer = Duration.ofNanos(waitedForStore);
      waitedForStore = 0;
      send(
          controller ->
              controller.onDone(
                  report.lease(), description.id(), report.outcome(), transfer, time.now()));
    } else if (action instanceof WorkerAction.Pull pull) {
      Consumer<WeightsProtocol.Answer> answer = answer();
      queue(() -> pull(pull, answer));
    } else if (action instanceof WorkerAction.Push push) {
      Consumer<WeightsProtocol.Answer> answer = answer();
      queue(() -> push(push, answer));
    } else if (action instanceof WorkerAction.Compute compute) {
      compute(compute);
    } else if (action instanceof WorkerAction.Remind remind) {
      reminders.put(remind.name(), remind);
      time.after(
          remind.delay().toNanos(),
          () -> handle(reminders.remove(remind.name(), remind) ? remind.action() : () -> {}));
    } else if (!(action instanceof WorkerAction.Interrupt)) { // no task here can be interrupted
      throw new IllegalStateException("A healthy worker does not do this: " + action);
    }
  }

  private void queue(Runnable request) {
    requests.add(request);
    if (requests.size() == 1) {
      request.run();
    }
  }

  private long nanos(double perWeight, Stream<BlockName> blocks) {
    return (long) (perWeight * (double) leader.count(blocks.toList()));
  }

  private void pull(WorkerAction.Pull action, Consumer<WeightsProtocol.Answer> answer) {
    WeightsProtocol.Pull pull = Unanswered.pull(action.known());
    Consumer<WeightsProtocol.Pulled> received =
        pulled -> {
          pulled.changed().forEach(block -> drawn.add(block.name()));
          long work =
              nanos(hardware.cost().drawing(), action.known().keySet().stream().filter(drawn::add))
                  + nanos(
                      hardware.cost().unpacking(), pulled.changes().stream().map(BlockDelta::name));
          WeightsProtocol.Pulled whole = compression.received(pull, pulled);
          time.after(
              work,
              () ->
                  answer.accept(
                      new WeightsProtocol.Pulled(
                          action.request(), whole.changed(), whole.storeVersion())));
        };
    time.after(LATENCY, () -> leader.pull(compression.sent(pull), received));
  }

  private void push(WorkerAction.Push action, Consumer<WeightsProtocol.Answer> answer) {
    boolean isCompressed = action.source().compressed();
    WeightsProtocol.Push push = Unanswered.push(action.taskId(), action.training(), isCompressed);
    Consumer<WeightsProtocol.Pushed> received =
        pushed -> {
          compression.received(push, pushed);
          answer.accept(
              new WeightsProtocol.Pushed(
                  action.request(),
                  pushed.duplicate(),
                  pushed.versions(),
                  pushed.outcome(),
                  pushed.storeVersion()));
        };
    double packing = isCompressed ? hardware.cost().packing() : 0;
    time.after(
        LATENCY + nanos(packing, push.deltas().stream().map(BlockDelta::name)),
        () -> leader.push(compression.sent(push), received));
  }

  private Consumer<WeightsProtocol.Answer> answer() {
    long asked = time.now();
    return answer ->
        time.after(
            LATENCY,
            () -> {
              waitedForStore += time.now() - asked;
              requests.remove();
              Optional.ofNullable(requests.peek()).ifPresent(Runnable::run);
              handle(() -> core.onAnswer(answer));
            });
  }

  private void compute(WorkerAction.Compute compute) {
    LeasedTask task = compute.task();
    Work work = task.lease().work();
    long step =
        slowness
            * (work instanceof Work.TrainShared ? hardware.trainingStep() : hardware.evaluation());
    double perByte = hardware.copyingPerByte();
    long copying =
        nanos(Float.BYTES * perByte, compute.pulled().changed().stream().map(BlockValue::name));
    if (work instanceof Work.TrainShared train) {
      int bytes = train.inRound() ? Short.BYTES : Float.BYTES;
      copying += nanos(bytes * perByte, compute.base().stream().map(BlockValue::name));
    }
    long untilDone =
        engine.work(
            copying + step * work.architectures().size(),
            () -> handle(() -> finish(compute, work)));
    time.after(untilDone - step, () -> handle(() -> core.onNearlyDone(task)));
  }

  private void finish(WorkerAction.Compute compute, Work work) {
    int count = work.architectures().size();
    if (work instanceof Work.TrainShared train) {
      List<BlockDelta> deltas =
          compute.base().stream()
              .map(block -> new BlockDelta(block.name(), block.version(), new float[1]))
              .toList();
      core.onTrained(
          compute.task(),
          new Engine.Training(
              new Outcome.Trained(5, count, 0, train.cursor()),
              deltas,
              train.inRound() ? List.of() : compute.base(),
              train.inRound()));
    } else {
      core.onEvaluated(
          compute.task(),
          new Outcome.Evaluated(
              Collections.nCopies(count, Objective.PERPLEXITY.report(100, 0.8)),
              1,
              compute.pulled().storeVersion()));
    }
  }
}
