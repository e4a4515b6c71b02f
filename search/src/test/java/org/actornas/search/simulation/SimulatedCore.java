package org.actornas.search.simulation;

import akka.actor.testkit.typed.javadsl.TestInbox;
import akka.actor.typed.ActorRef;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.actornas.buffer.state.BufferState;
import org.actornas.controller.core.ControllerAction;
import org.actornas.controller.core.ControllerCore;
import org.actornas.controller.core.SearchLog;
import org.actornas.controller.schedule.SearchEnd;
import org.actornas.controller.schedule.SearchSnapshot;
import org.actornas.controller.task.Task;
import org.actornas.languagemodel.ops.CellBlocks;
import org.actornas.protocol.WeightsProtocol;
import org.actornas.protocol.WeightsProtocol.Answer;
import org.actornas.protocol.WeightsProtocol.Push;
import org.actornas.protocol.WeightsProtocol.Pushed;
import org.actornas.protocol.WeightsProtocol.Rejected;
import org.actornas.protocol.WorkerProtocol;
import org.actornas.protocol.buffer.BufferSnapshot;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.Supernet;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.protocol.work.Lease.LeaseId;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Work;
import org.actornas.runs.results.PolicyUpdate;
import org.actornas.strategies.proposal.Learned;
import org.actornas.weights.block.SharedWeights;
import org.actornas.weights.block.StalenessScaling;
import org.actornas.worker.lease.WorkerAction;
import org.slf4j.helpers.NOPLogger;

/**
 * The leader's process, from its start until it crashes. The controller, the shared weights and the
 * memory buffer are real, and crash together. The policy is just a version number.
 */
final class SimulatedCore {
  /** Each minibatch of shared training changes a different element of this block. */
  static final BlockName TRAINED = CellBlocks.SOFTMAX_BIAS;

  private static final long TICK = World.TIMEOUT / 4;
  private static final ActorRef<Answer> NOBODY = TestInbox.<Answer>create().getRef();
  private static final CounterRandom RANDOM = new CounterRandom(1);

  private final World world;
  private final SimulatedCluster cluster;
  private final SearchPlan plan;
  private final ControllerCore<SimulatedWorker> controller;
  private final SharedWeights weights;
  private BufferState buffer;
  private long policyVersion;
  private final List<Trial> history;
  private final List<Integer> epochs;
  private final Map<LeaseId, Long> renewed = new HashMap<>();
  private Optional<Checkpoint> saving = Optional.empty();
  private boolean isAlive = true;

  /**
   * A checkpoint.
   *
   * @param epochs the epochs whose statistics have been recorded
   */
  record Checkpoint(
      SearchSnapshot search,
      long policyVersion,
      BufferSnapshot buffer,
      WeightsSnapshot weights,
      List<Trial> history,
      List<Integer> epochs) {}

  SimulatedCore(
      World world,
      SimulatedCluster cluster,
      SearchPlan plan,
      long term,
      Optional<Checkpoint> saved) {
    this.world = world;
    this.cluster = cluster;
    this.plan = plan;
    StalenessScaling scaling = new StalenessScaling(0.5);
    this.weights =
        SharedWeights.of(
            plan.weights().blocks(),
            saved
                .map(Checkpoint::weights)
                .orElseGet(() -> WeightsSnapshot.untrained(plan.weights().initialValues())),
            scaling);
    BufferState empty = BufferState.empty(plan.search().memory().capacity(), RANDOM);
    this.buffer = saved.map(search -> empty.with(search.buffer())).orElse(empty);
    this.policyVersion = saved.map(Checkpoint::policyVersion).orElse(0L);
    this.history = new ArrayList<>(saved.map(Checkpoint::history).orElse(List.of()));
    this.epochs = new ArrayList<>(saved.map(Checkpoint::epochs).orElse(List.of()));
    this.controller =
        new ControllerCore<>(
            plan.settings(),
            term,
            saved.map(Checkpoint::search),
            List.of(),
            new SearchLog(() -> NOPLogger.NOP_LOGGER, Optional.empty()),
            world.now());
    tick();
  }

  boolean isAlive() {
    return isAlive;
  }

  /** Crashes the core. A checkpoint that is being written may or may not survive. */
  void die() {
    isAlive = false;
    saving.filter(checkpoint -> world.coin()).ifPresent(cluster::saved);
  }

  private void later(long delay, Runnable action) {
    world.after(
        delay,
        () -> {
          if (isAlive) {
            action.run();
          }
        });
  }

  // ---- the controller

  /** Delivers a message to the controller. */
  void tell(Consumer<ControllerCore<SimulatedWorker>> message) {
    if (isAlive) {
      message.accept(controller);
      controller.actions().forEach(this::act);
    }
  }

  void onRenew(LeaseId lease, SimulatedWorker worker) {
    renewed.computeIfPresent(lease, (id, before) -> world.now());
    tell(c -> c.onRenew(lease, worker.description().id(), worker, world.now()));
  }

  private void tick() {
    tell(c -> c.onTick(world.now()));
    Invariants.checkLeases(
        plan, controller.status().workers(), lease -> isRenewed(lease, World.TIMEOUT));
    later(TICK, this::tick);
  }

  private boolean isRenewed(LeaseId lease, long within) {
    return world.now() - renewed.getOrDefault(lease, Long.MIN_VALUE / 2) <= within;
  }

  private void act(ControllerAction<SimulatedWorker> action) {
    if (action instanceof ControllerAction.Tell<SimulatedWorker> tell) {
      if (tell.message() instanceof WorkerProtocol.LeaseGranted granted) {
        renewed.put(granted.lease().id(), world.now());
      }
      tell.worker().receive(tell.message());
    } else if (action instanceof ControllerAction.Watch<SimulatedWorker> watch) {
      watch(watch.workerId(), watch.worker());
    } else if (action instanceof ControllerAction.Draw<SimulatedWorker> draw) {
      answer(
          c ->
              c.onDrawn(
                  SearchPlan.drawn(
                      draw.sample().firstCounter(), draw.sample().count(), policyVersion),
                  policyVersion,
                  world.now()));
    } else if (action instanceof ControllerAction.Store<SimulatedWorker> store) {
      buffer = buffer.store(store.epoch(), store.cells());
      answer(c -> c.onStored(buffer.size(), world.now()));
    } else if (action instanceof ControllerAction.Remember<SimulatedWorker> remember) {
      answer(c -> c.onRemembered(buffer.sample(remember.counter(), remember.count()), world.now()));
    } else if (action instanceof ControllerAction.Learn<SimulatedWorker>) {
      policyVersion++;
      answer(c -> c.onLearned(learned(), world.now()));
    } else if (action instanceof ControllerAction.MergeRound<SimulatedWorker>) {
      var _ = weights.mergeRound();
    } else if (action instanceof ControllerAction.Wake<SimulatedWorker> wake) {
      later(wake.delay().toNanos(), () -> tell(c -> c.onTick(world.now())));
    } else if (action instanceof ControllerAction.RecordHistory<SimulatedWorker> record) {
      history.addAll(record.lines());
    } else if (action instanceof ControllerAction.RecordEpoch<SimulatedWorker> record) {
      epochs.add(record.epoch().epoch());
    } else if (action instanceof ControllerAction.Save<SimulatedWorker> save) {
      save(save.search());
    } else if (action instanceof ControllerAction.End<SimulatedWorker> end) {
      if (end.how() instanceof SearchEnd.Failed failed) {
        cluster.givenUp(failed.reason());
      }
    } else if (action instanceof ControllerAction.Finish<SimulatedWorker>) {
      cluster.finished();
    } else if (action instanceof ControllerAction.Break<SimulatedWorker>) {
      cluster.crashCore(1 + world.below(World.TIMEOUT));
    }
  }

  private void answer(Consumer<ControllerCore<SimulatedWorker>> message) {
    later(1 + world.below(10), () -> tell(message));
  }

  private static Learned learned() {
    return new Learned(
        new PolicyUpdate(PolicyUpdate.Outcome.APPLIED, 0, OptionalDouble.empty(), 1, 1), 1);
  }

  /** Notifies the controller, after a delay, when the worker terminates. */
  private void watch(String id, SimulatedWorker worker) {
    later(
        1 + world.below(World.TIMEOUT / 2),
        () -> {
          if (worker.isAlive()) {
            watch(id, worker);
          } else {
            tell(c -> c.onWorkerGone(id, worker, world.now()));
          }
        });
  }

  // ---- checkpoints

  /**
   * Saves the policy, buffer and history now, and the weights up to three time units later. The
   * weights may include pushes that arrive in between. They cannot include pushes for new leases,
   * because granting, pulling, training and pushing take at least four units.
   */
  private void save(SearchSnapshot search) {
    long version = policyVersion;
    BufferSnapshot cells = buffer.snapshot();
    List<Trial> lines = List.copyOf(history);
    List<Integer> rows = List.copyOf(epochs);
    later(
        world.below(4),
        () -> {
          if (waits(search)) {
            cluster.checkIdleness(this, controller.status().workers());
          }
          write(new Checkpoint(search, version, cells, weights.snapshot(), lines, rows));
        });
  }

  /** Whether there is an unleased task that any worker may take. */
  private boolean waits(SearchSnapshot search) {
    Set<Long> held =
        renewed.keySet().stream()
            .filter(lease -> isRenewed(lease, World.TIMEOUT + TICK))
            .map(LeaseId::taskId)
            .collect(Collectors.toSet());
    if (!plan.settings().leases().parallelism().isElastic() && !plan.isOverlapped()) {
      return false; // a task looks open while its result waits for that of an earlier task
    }
    return plan.restored(search).openTasks().stream()
        .filter(task -> !(task instanceof Task.Training))
        .anyMatch(task -> !held.contains(task.id()));
  }

  private void write(Checkpoint checkpoint) {
    saving = Optional.of(checkpoint);
    boolean fails = world.happens(0.2);
    later(
        1 + world.below(world.happens(0.1) ? 3 * World.TIMEOUT : 10),
        () -> {
          saving = Optional.empty();
          // the checkpoint may be complete on disk even though the save reports a failure
          if (!fails || world.coin()) {
            cluster.saved(checkpoint);
          }
          tell(
              fails
                  ? c -> c.onNotSaved("the disk is full", world.now())
                  : c -> c.onSaved(world.now()));
        });
  }

  // ---- the store of weights

  Supernet supernet() {
    return plan.weights();
  }

  void onPull(WorkerAction.Pull pull, SimulatedWorker worker) {
    if (isAlive) {
      worker.receive(
          weights.pull(
              new WeightsProtocol.Pull(pull.request(), pull.known(), pull.cursor(), NOBODY)));
    }
  }

  /** Applies a worker's push to the shared weights. */
  void onPush(WorkerAction.Push trained, Work.TrainShared work, SimulatedWorker worker) {
    if (!isAlive) {
      return;
    }
    Push push =
        new Push(
            trained.request(),
            new WeightsProtocol.Source(
                trained.taskId(), worker.description().id(), trained.training().inRound()),
            trained.training().deltas(),
            trained.training().advanced(),
            trained.training().outcome(),
            NOBODY);
    Optional<String> fault = weights.faultOf(push);
    if (fault.isPresent()) {
      worker.receive(new Rejected(trained.request(), fault.get()));
      return;
    }
    Map<Long, Outcome.Trained> before = weights.snapshot().lastPushes();
    Pushed pushed = weights.push(push);
    if (!pushed.duplicate()) {
      world.note(() -> "the store applies task %d of %s".formatted(push.taskId(), worker));
      Invariants.checkCursor(work.cursor(), before);
    }
    worker.receive(pushed);
  }
}
