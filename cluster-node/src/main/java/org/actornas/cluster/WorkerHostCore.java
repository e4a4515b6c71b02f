package org.actornas.cluster;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.actornas.protocol.NodeProtocol;
import org.actornas.protocol.NodeProtocol.Assigned;
import org.actornas.protocol.cluster.NodeStatus;
import org.actornas.protocol.log.LogEvent;
import org.slf4j.Logger;

/**
 * Decides when a worker node starts and stops its crew. A node has at most one crew. If the search
 * gets a new leader, the crew is replaced at once. If the node is drained or gets another search,
 * the crew finishes its leases first.
 */
final class WorkerHostCore {
  /** An action for {@link WorkerHost} to carry out. */
  enum Action {
    /** Prepares a crew for the {@linkplain WorkerHostCore#assigned assigned search}. */
    PREPARE_CREW,
    /** Lets the workers finish their leases and then end. */
    DRAIN_CREW,
    /** Ends the workers at once. Their leases go to other workers. */
    STOP_CREW,
    /** Lets the running trials go on when the workers end with their controller. */
    KEEP_TRIALS,
    RETRY_LATER,
    CANCEL_RETRY,
    LEAVE_CLUSTER,
    /** Tells the process, which is shutting down, that no worker is left. */
    CONFIRM_END
  }

  private static final int MAX_RETRY_FACTOR = 20;

  private final String node;
  private final Duration leaveWhenIdle;
  private final Supplier<Logger> log;
  private Optional<Assigned> assigned = Optional.empty();

  /** The search of the running crew. A new assignment does not change it. */
  private Optional<Assigned> running = Optional.empty();

  private String failure = "";

  /** Whether the latest attempt has ended with a rejected crew. */
  private boolean isRejected;

  /** How often the assigned search has rejected a crew. */
  private int rejections;

  private boolean hasLostController;
  private boolean isDraining;
  private boolean isEnding;

  /** The time without a task. It is a sum of ticks, so suspended time does not count. */
  private Duration idle = Duration.ZERO;

  /**
   * @param leaveWhenIdle the time without a task after which the node leaves; zero for never
   */
  WorkerHostCore(String node, Duration leaveWhenIdle, Supplier<Logger> log) {
    this.node = node;
    this.leaveWhenIdle = leaveWhenIdle;
    this.log = log;
  }

  Optional<Assigned> assigned() {
    return assigned;
  }

  /** Returns why the node cannot work on its search; empty if it can. */
  String failure() {
    return failure;
  }

  List<Action> onMessage(NodeProtocol message) {
    if (message instanceof Assigned search) {
      return onAssigned(search);
    }
    if (message instanceof NodeProtocol.KeepTrials) {
      return running.equals(assigned) && !isLeaving() ? List.of(Action.KEEP_TRIALS) : List.of();
    }
    return message instanceof NodeProtocol.Drain ? onDrain() : onUnassigned();
  }

  private List<Action> onAssigned(Assigned search) {
    if (isLeaving() || assigned.map(Assigned::session).equals(Optional.of(search.session()))) {
      return List.of();
    }
    assigned = Optional.of(search);
    rejections = 0;
    failure = "";
    LogEvent.SEARCH_ASSIGNED.log(log.get(), search.run(), search.controller().path());
    return List.of(
        Action.CANCEL_RETRY,
        running
            .map(before -> hasNewLeader(before, search) ? Action.STOP_CREW : Action.DRAIN_CREW)
            .orElse(Action.PREPARE_CREW));
  }

  private static boolean hasNewLeader(Assigned before, Assigned now) {
    return before.run().equals(now.run()) && !before.session().equals(now.session());
  }

  private List<Action> onUnassigned() {
    assigned = Optional.empty();
    failure = "";
    return running.isPresent() ? List.of(Action.STOP_CREW) : List.of();
  }

  private List<Action> onDrain() {
    if (isDraining) {
      return List.of();
    }
    LogEvent.NODE_DRAINING.log(log.get(), node);
    return drain();
  }

  /**
   * Counts one {@link WorkerHost#ENLIST_INTERVAL}. Preparing only halts the idle time, and so does
   * the attempt of a rejected crew. Otherwise the retries of a useless node would keep it for ever.
   */
  List<Action> onTick(boolean hasComputed, boolean isPreparing) {
    if (hasComputed && failure.isEmpty()) {
      idle = Duration.ZERO;
    }
    if (hasComputed || isPreparing || isLeaving() || leaveWhenIdle.isZero()) {
      return List.of();
    }
    if (idle.compareTo(leaveWhenIdle) < 0) {
      idle = idle.plus(WorkerHost.ENLIST_INTERVAL);
      return List.of();
    }
    LogEvent.NODE_IDLE.log(log.get(), node, idle.toSeconds());
    return drain();
  }

  private List<Action> drain() {
    isDraining = true;
    return List.of(running.isPresent() ? Action.DRAIN_CREW : Action.LEAVE_CLUSTER);
  }

  /**
   * Accepts a prepared crew, which the caller then starts. Returns false if the crew is no longer
   * needed. The reason of a rejection stays until the next {@link #onRetry}, because a program must
   * start before it can be rejected again.
   */
  boolean acceptCrew(Assigned search) {
    if (!needsCrewFor(search)) {
      return false;
    }
    if (!isRejected) {
      failure = "";
      idle = Duration.ZERO;
    }
    isRejected = false;
    hasLostController = false;
    running = Optional.of(search);
    return true;
  }

  List<Action> onNotPrepared(Assigned search, String reason) {
    if (!needsCrewFor(search)) {
      return List.of();
    }
    failure = reason;
    isRejected = false;
    LogEvent.SEARCH_NOT_PREPARED.log(log.get(), search.run(), reason);
    return List.of(Action.RETRY_LATER); // the corpus may be mounted later
  }

  /** Handles a crew whose text or program differs from the search's. */
  List<Action> onRejected(Assigned search, String reason) {
    if (!assigned.equals(Optional.of(search))) {
      return List.of();
    }
    failure =
        NodeStatus.REJECTED
            + reason
            + ". Copy the search's files to this node; it tries again by itself";
    isRejected = true;
    rejections++;
    LogEvent.SEARCH_NOT_PREPARED.log(log.get(), search.run(), failure);
    return List.of(Action.RETRY_LATER);
  }

  /** The factor on the delay of a retry. It grows because a program's attempt holds up a lease. */
  int retryFactor() {
    return Math.max(1, Math.min(rejections, MAX_RETRY_FACTOR));
  }

  /** Tries the assigned search again. A rejected crew must end before the next one is prepared. */
  List<Action> onRetry() {
    if (running.isEmpty()) {
      return prepare();
    }
    if (isRejected) {
      return List.of(Action.STOP_CREW);
    }
    failure = "";
    return List.of();
  }

  /** Handles the end of the running crew's controller. */
  List<Action> onControllerEnded() {
    hasLostController = true;
    return List.of(Action.STOP_CREW);
  }

  /** Handles the shutdown of the process. */
  List<Action> onEnd() {
    isEnding = true;
    return List.of(running.isPresent() ? Action.STOP_CREW : Action.CONFIRM_END);
  }

  List<Action> onCrewEnded(boolean hasFailed) {
    boolean needsNewLeader = hasLostController && running.equals(assigned);
    running = Optional.empty();
    if (isLeaving()) {
      return List.of(isEnding ? Action.CONFIRM_END : Action.LEAVE_CLUSTER);
    }
    if (needsNewLeader) {
      return List.of();
    }
    return hasFailed ? List.of(Action.RETRY_LATER) : prepare();
  }

  private List<Action> prepare() {
    return assigned.filter(this::needsCrewFor).isPresent()
        ? List.of(Action.PREPARE_CREW)
        : List.of();
  }

  private boolean needsCrewFor(Assigned search) {
    return !isLeaving() && running.isEmpty() && assigned.equals(Optional.of(search));
  }

  private boolean isLeaving() {
    return isDraining || isEnding;
  }
}
