package org.actornas.search.simulation;

import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.actornas.controller.core.ControllerCore;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.weights.Bfloat16;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.actornas.protocol.work.WorkerDescription;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.lease.WorkerAction;
import org.actornas.worker.lease.WorkerCore;
import org.actornas.worker.lease.WorkerSettings;
import org.slf4j.helpers.NOPLogger;

/**
 * The real {@link WorkerCore} with a simulated engine and network. The worker may pause, hang in a
 * call, lose its connection, or die at any moment.
 */
final class SimulatedWorker {
  private static final WorkerSettings SETTINGS =
      new WorkerSettings(
          Duration.ofNanos(World.TIMEOUT),
          Duration.ofNanos(World.TIMEOUT / 4),
          Duration.ofNanos(World.TIMEOUT / 4));

  private final World world;
  private final SimulatedCluster cluster;

  /** The controller and store that the worker was started for. */
  private final SimulatedCore leader;

  private final WorkerDescription description;
  private final WorkerCore worker;
  private final Map<String, WorkerAction.Remind> reminders = new HashMap<>();
  private final Map<Long, Work> works = new HashMap<>();
  private final Map<Outcome.Trained, Work.TrainShared> computed = new HashMap<>();
  private boolean isAlive = true;
  private long stoppedUntil;
  private long cutOffUntil;
  private long engineFreeAt;
  private int calls;
  private boolean hangs;
  private long progress;
  private long idleSince;

  SimulatedWorker(World world, SimulatedCluster cluster, String id) {
    this.world = world;
    this.cluster = cluster;
    this.leader = cluster.core();
    this.description = new WorkerDescription(id, "cpu", SearchPlan.CORPUS);
    this.idleSince = world.now();
    this.worker =
        new WorkerCore(
            id,
            SETTINGS,
            work -> leader.supernet().touchedBy(work.architectures()),
            this::progress,
            () -> NOPLogger.NOP_LOGGER);
    handle(() -> {});
  }

  WorkerDescription description() {
    return description;
  }

  boolean isAlive() {
    return isAlive;
  }

  boolean worksFor(SimulatedCore core) {
    return core == leader;
  }

  /** Returns the time at which the worker became idle; empty if it has a task. */
  Optional<Long> idleSince() {
    return worker.currentTask().isPresent()
        ? Optional.empty()
        : Optional.of(Math.max(idleSince, Math.max(stoppedUntil, cutOffUntil)));
  }

  // ---- faults

  void die() {
    isAlive = false;
  }

  void stopFor(long time) {
    stoppedUntil = Math.max(stoppedUntil, world.now() + time);
  }

  void cutOffFor(long time) {
    cutOffUntil = Math.max(cutOffUntil, world.now() + time);
  }

  void drain() {
    handle(worker::drain);
  }

  // ---- messages

  void receive(WorkerProtocol message) {
    receive(message, () -> onMessage(message));
  }

  void receive(WeightsProtocol.Answer answer) {
    receive(answer, () -> worker.onAnswer(answer));
  }

  private void receive(Object message, Runnable delivery) {
    if (world.now() >= cutOffUntil) {
      world.send(() -> this + " <- " + message, () -> handle(delivery));
    }
  }

  private void send(Object message, Runnable delivery) {
    if (world.now() >= cutOffUntil) {
      world.send(() -> this + " -> " + message, delivery);
    }
  }

  /** Sends to the newest controller, which may not be the one that granted the lease. */
  private void send(WorkerAction message, Consumer<ControllerCore<SimulatedWorker>> delivery) {
    send(message, () -> cluster.core().tell(delivery));
  }

  /** Handles an event. A dead worker drops it, and a suspended worker defers it until resumed. */
  private void handle(Runnable event) {
    if (!isAlive) {
      return;
    }
    if (world.now() < stoppedUntil) {
      world.after(stoppedUntil - world.now(), () -> handle(event));
      return;
    }
    boolean wasBusy = worker.currentTask().isPresent();
    event.run();
    worker.actions().forEach(this::act);
    if (wasBusy && worker.currentTask().isEmpty()) {
      idleSince = world.now();
    }
  }

  private void onMessage(WorkerProtocol message) {
    if (message instanceof WorkerProtocol.LeaseGranted granted) {
      Work work = granted.lease().work();
      if (work instanceof Work.TrainShared train) { // workers may have come or gone since
        work =
            new Work.TrainShared(
                train.architectures(), train.cursor(), train.learningRate(), train.firstStep());
      }
      Work before = works.putIfAbsent(granted.lease().taskId(), work);
      InvariantViolation.unless(
          before == null || before.equals(work), "%s has become %s", before, work);
    }
    worker.onMessage(message);
  }

  private void act(WorkerAction action) {
    String id = description.id();
    if (action instanceof WorkerAction.Request request) {
      send(
          request,
          () ->
              leader.tell(
                  c -> c.onRequest(description, request.currentLease(), this, world.now())));
    } else if (action instanceof WorkerAction.Withdraw withdraw) {
      send(withdraw, () -> leader.tell(c -> c.onWithdraw(id, withdraw.currentLease(), this)));
    } else if (action instanceof WorkerAction.Renew renew) {
      send((Object) renew, () -> cluster.core().onRenew(renew.lease(), this));
    } else if (action instanceof WorkerAction.Report report) {
      send(report, c -> c.onDone(report.lease(), id, report.outcome(), Duration.ZERO, world.now()));
    } else if (action instanceof WorkerAction.GiveBack back) {
      InvariantViolation.unless(!back.reason().contains("has seen"), "%s: %s", this, back.reason());
      send(back, c -> c.onFailed(back.lease(), id, back.reason(), back.lost(), world.now()));
    } else if (action instanceof WorkerAction.Pull pull) {
      send((Object) pull, () -> leader.onPull(pull, this));
    } else if (action instanceof WorkerAction.Push push) {
      Work.TrainShared work = Objects.requireNonNull(computed.get(push.training().outcome()));
      send((Object) push, () -> leader.onPush(push, work, this));
    } else if (action instanceof WorkerAction.Compute compute) {
      compute(compute);
    } else if (action instanceof WorkerAction.Remind remind) {
      reminders.put(remind.name(), remind);
      world.after(remind.delay().toNanos(), () -> handle(() -> remind(remind)));
    } else if (action instanceof WorkerAction.End end) {
      InvariantViolation.unless(end.rejection().isEmpty(), "%s was rejected: %s", this, end);
      cluster.ended(this); // starts a replacement worker, in case the core crashes later
    }
  }

  private void remind(WorkerAction.Remind remind) {
    if (reminders.remove(remind.name(), remind)) {
      remind.action().run();
    }
  }

  // ---- the engine

  private long progress() {
    if (calls > 0 && !hangs) {
      progress++;
    }
    return progress;
  }

  private void compute(WorkerAction.Compute compute) {
    long time = 1 + world.below(World.TIMEOUT);
    if (world.happens(0.1)) {
      time *= 4;
    }
    boolean fails = world.happens(0.03);
    boolean hanging = world.happens(0.04);
    if (hanging) {
      hangs = true; // the call returns, but late
      time = 2 * World.TIMEOUT + world.below(4 * World.TIMEOUT);
    }
    // the engine does one call after another
    long begin = Math.max(0, engineFreeAt - world.now());
    engineFreeAt = world.now() + begin + time;
    calls++;
    Runnable result = result(compute, fails);
    world.after(begin + world.below(time), () -> handle(() -> worker.onNearlyDone(compute.task())));
    world.after(
        begin + time,
        () -> {
          calls--;
          hangs &= !hanging;
          handle(result);
        });
  }

  private Runnable result(WorkerAction.Compute compute, boolean fails) {
    Work work = compute.work();
    if (fails) {
      return () -> worker.onEngineFailed(compute.task(), new IllegalStateException("it broke"));
    } else if (work instanceof Work.TrainShared train) {
      return () -> {
        Engine.Training training = trained(train, compute.base());
        computed.put(training.outcome(), train);
        worker.onTrained(compute.task(), training);
      };
    }
    long version = compute.pulled().storeVersion();
    List<Double> perplexities =
        work.architectures().stream().map(cell -> SearchPlan.perplexity(cell, version)).toList();
    return () ->
        worker.onEvaluated(
            compute.task(),
            new Outcome.Evaluated(
                perplexities.stream()
                    .map(each -> Objective.PERPLEXITY.report(each, 80 / each))
                    .toList(),
                100,
                version));
  }

  /** Simulates training: each minibatch changes a different element, and each outcome is unique. */
  private Engine.Training trained(Work.TrainShared train, List<BlockValue> base) {
    int minibatches = train.architectures().size();
    float number = world.below(1 << 24);
    int end = train.cursor().position() + SearchPlan.STEPS_OF_A_MINIBATCH * minibatches;
    BlockValue before =
        base.stream().filter(b -> b.name().equals(SimulatedCore.TRAINED)).findFirst().orElseThrow();
    float[] moved = new float[before.values().length];
    int first = (int) train.firstStep();
    Arrays.fill(moved, first, first + minibatches, 1);
    BlockDelta delta =
        new BlockDelta(
            before.name(), before.version(), train.inRound() ? Bfloat16.pack(moved) : moved);
    return new Engine.Training(
        new Outcome.Trained(
            number,
            minibatches,
            0,
            new StreamCursor(train.cursor().id(), end, new float[] {number})),
        List.of(delta),
        train.inRound()
            ? List.of()
            : List.of(
                new BlockValue(before.name(), before.version(), delta.addedTo(before.values(), 1))),
        train.inRound());
  }

  @Override
  public String toString() {
    return description.id();
  }
}
