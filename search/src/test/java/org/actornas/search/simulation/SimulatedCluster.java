package org.actornas.search.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.search.simulation.SimulatedCore.Checkpoint;

/**
 * A search with one core node, some workers and random failures. Workers may be suspended,
 * disconnected or presumed dead. They may also die and restart, possibly under a new name. The core
 * node crashes and resumes from the last checkpoint. Checkpoints may fail. Eventually the failures
 * stop. The search must then finish, and each task must have taken effect exactly once.
 */
final class SimulatedCluster {
  /**
   * How long a worker may be idle while tasks wait, after the failures have stopped. This allows
   * time to resend a lost request or lease.
   */
  private static final long MAX_IDLE = 3 * World.TIMEOUT;

  private static final long MAX_CALM = 250 * World.TIMEOUT;

  private final World world;
  private final SearchPlan plan;
  private final List<SimulatedWorker> workers = new ArrayList<>();
  private Optional<Checkpoint> disk = Optional.empty();
  private SimulatedCore core;
  private long term;
  private Optional<End> end = Optional.empty();
  private int workersStarted;

  enum End {
    COMPLETED,
    GIVEN_UP
  }

  SimulatedCluster(World world) {
    this.world = world;
    this.plan = SearchPlan.drawn(world);
    this.core = lead();
    long count = 1 + world.below(5);
    for (int i = 0; i < count; i++) {
      startWorker("worker-" + workersStarted);
    }
    times(5, () -> crashCore(1 + world.below(2 * World.TIMEOUT)));
    times(2, this::pause);
    times(4 * (int) count, this::hurtSomeWorker);
  }

  private void times(int bound, Runnable misfortune) {
    for (long left = world.below(bound); left > 0; left--) {
      world.after(world.below(world.calmFrom()), misfortune);
    }
  }

  /** Runs the search to its end. */
  End run() {
    while (end.isEmpty()) {
      world.step();
      InvariantViolation.unless(
          world.now() < world.calmFrom() + MAX_CALM, "the search does not end: %s", disk);
    }
    return end.get();
  }

  // ---- the core

  /** The newest core. It may have crashed. */
  SimulatedCore core() {
    return core;
  }

  private SimulatedCore lead() {
    term++;
    world.note(() -> "core " + term + " begins");
    return new SimulatedCore(world, this, plan, term, disk);
  }

  void crashCore(long downFor) {
    if (core.isAlive()) {
      world.note(() -> "CORE CRASHES");
      core.die();
      world.after(downFor, this::leadAgain);
    }
  }

  /** Starts the core again. Nodes notice after a while and replace their workers. */
  private void leadAgain() {
    core = lead();
    for (SimulatedWorker worker : workers) {
      world.after(
          1 + world.below(2 * World.TIMEOUT),
          () -> {
            if (workers.contains(worker)) {
              ended(worker);
            }
          });
    }
  }

  private void pause() {
    core.tell(c -> c.onPause(world.now()));
    world.after(
        world.below(world.calmFrom() - world.now()),
        () -> core.tell(c -> c.onContinue(world.now())));
  }

  void saved(Checkpoint checkpoint) {
    world.note(() -> "checkpoint: " + checkpoint.search());
    Invariants.check(plan, checkpoint);
    disk = Optional.of(checkpoint);
  }

  void finished() {
    if (end.isEmpty()) {
      Invariants.checkEnd(plan, disk.orElseThrow());
      end = Optional.of(End.COMPLETED);
    }
  }

  /** Handles a search that was aborted because a task failed too often. */
  void givenUp(String reason) {
    InvariantViolation.unless(
        reason.startsWith("workers failed"), "the search is given up: %s", reason);
    end = Optional.of(End.GIVEN_UP);
  }

  // ---- workers

  private void startWorker(String id) {
    workersStarted++;
    workers.add(new SimulatedWorker(world, this, id));
  }

  /** Replaces a worker that has ended. */
  void ended(SimulatedWorker worker) {
    kill(worker, worker.description().id());
  }

  private void kill(SimulatedWorker worker, String nextId) {
    world.note(() -> worker + " DIES");
    worker.die();
    workers.remove(worker);
    world.after(1 + world.below(2 * World.TIMEOUT), () -> startWorker(nextId));
  }

  private void hurtSomeWorker() {
    if (workers.isEmpty()) {
      return;
    }
    SimulatedWorker worker = workers.get((int) world.below(workers.size()));
    long time = world.below(5 * World.TIMEOUT);
    switch ((int) world.below(5)) {
      case 0 ->
          kill(
              worker,
              world.coin() ? worker.description().id() : "worker-" + (workersStarted + 1000));
      case 1 -> {
        world.note(() -> worker + " IS STOPPED for " + time);
        worker.stopFor(time);
      }
      case 2 -> {
        world.note(() -> worker + " IS CUT OFF for " + time);
        worker.cutOffFor(time);
      }
      case 3 -> {
        world.note(() -> worker + " IS DRAINED");
        worker.drain();
      }
      default -> {
        world.note(() -> worker + " IS HELD TO BE GONE");
        worker.cutOffFor(time);
        core.tell(c -> c.onWorkerGone(worker.description().id(), worker, world.now()));
      }
    }
  }

  /**
   * Checks that no worker has been idle for long while tasks wait.
   *
   * @param at the core with the waiting tasks
   * @param known the workers known to that core
   */
  void checkIdleness(SimulatedCore at, List<WorkerStatus> known) {
    Set<String> busy =
        known.stream().filter(WorkerStatus::busy).map(WorkerStatus::id).collect(Collectors.toSet());
    for (SimulatedWorker worker : workers) {
      long idle = world.now() - Math.max(world.calmFrom(), worker.idleSince().orElse(world.now()));
      InvariantViolation.unless(
          !worker.worksFor(at) || busy.contains(worker.description().id()) || idle <= MAX_IDLE,
          "%s has idled for %d while tasks wait",
          worker,
          idle);
    }
  }
}
