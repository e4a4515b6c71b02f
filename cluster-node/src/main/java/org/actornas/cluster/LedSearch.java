package org.actornas.cluster;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.HostProtocol.SearchStatus;
import org.actornas.protocol.NodeProtocol;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.runs.HostedSearch;
import org.actornas.runs.HostedSearch.Hosting;

/**
 * An open search on the cluster, with its persisted state and what the host does with it.
 *
 * <pre>
 * Queued -> Reading -> Working -> Ending
 * Reading, Working -> Queued                       the search is preempted
 * Reading, Working, Ending -> Waiting -> Queued    it fails, and the delay passes
 * </pre>
 */
final class LedSearch {
  private static final String NO_WORKERS =
      "it waits for a worker node; nas node --config conf/worker.conf starts one";

  private static final String NO_PROGRAMS =
      "no worker node may run its program, so it waits; start one with nas.cluster.allow-programs = true (NAS_ALLOW_PROGRAMS=true)";

  private sealed interface State {}

  private record Queued() implements State {}

  private record Reading() implements State {}

  private record Working(NodeProtocol.Assigned work) implements State {}

  private record Ending() implements State {}

  private record Waiting() implements State {}

  private final Retries retries = new Retries();
  private HostedSearch saved;
  private State state = new Queued();

  /** Whether only nodes with {@code cluster.allow-programs} may work on the search. */
  private boolean needsPermission;

  private boolean areWorkersSetAside;

  /** Whether the search is paused, and the programs of its workers have finished their leases. */
  private boolean isAtRest;

  /**
   * The progress of the search when it was last paused. Users see it while the search has no
   * controller.
   */
  private Optional<Standing> paused = Optional.empty();

  LedSearch(HostedSearch saved) {
    this.saved = saved;
  }

  HostedSearch saved() {
    return saved;
  }

  String run() {
    return saved.run();
  }

  /** Stores the new state of the search after it has been saved to disk. */
  void onSaved(HostedSearch next) {
    saved = next;
    isAtRest &= isPaused();
  }

  /** Notes that the search runs a program, so that its status can warn before any node tries. */
  void onCommandFound() {
    needsPermission = true;
  }

  // ---- the leader

  boolean hasLeader() {
    return !(state instanceof Queued || state instanceof Waiting);
  }

  void onLed() {
    state = new Reading();
  }

  void onOffered(NodeProtocol.Assigned work) {
    state = new Working(work);
    areWorkersSetAside = false;
    paused = Optional.empty();
  }

  void onEpoch() {
    retries.clear();
  }

  void onStatus(ControllerProtocol.Status status, WorkerNodes nodes) {
    work().ifPresent(work -> nodes.onStatus(work.session(), status));
    List<WorkerStatus> workers = status.workers();
    areWorkersSetAside = !workers.isEmpty() && workers.stream().allMatch(WorkerStatus::isSetAside);
    isAtRest |=
        isPaused()
            && needsPermission
            && status.usefulWorkers() == 0
            && !workers.isEmpty()
            && workers.stream().allMatch(worker -> worker.lease().isEmpty());
  }

  private boolean isPaused() {
    return saved.stage() == SearchStage.PAUSED && saved.stop().isEmpty();
  }

  /**
   * Whether the search should give up its nodes, so that its programs end and free their memory.
   */
  boolean isAtRest() {
    return isAtRest;
  }

  void onPaused(Standing standing) {
    paused = Optional.of(standing);
  }

  /** Withdraws the ended search from all nodes. Its final state is not saved yet. */
  void onOver() {
    state = new Ending();
  }

  /** Removes the leader from the search. */
  void onReleased() {
    state = new Queued();
  }

  /** Removes a leader that has failed. Returns the delay until the next attempt. */
  Duration onBroken(String reason) {
    state = new Waiting();
    paused = Optional.empty(); // the progress recorded at the last pause may be stale
    return retries.after(reason);
  }

  /** Ends the delay after a failure, so that the search can get a leader again. */
  void onRetry() {
    if (state instanceof Waiting) {
      state = new Queued();
    }
  }

  boolean needsLeader() {
    return state instanceof Queued;
  }

  boolean isEnding() {
    return state instanceof Ending;
  }

  /** The message that assigns the search to a node; empty while the search has no controller. */
  Optional<NodeProtocol.Assigned> work() {
    return state instanceof Working working ? Optional.of(working.work()) : Optional.empty();
  }

  // ---- what users see

  Hosting hosting() {
    if (state instanceof Ending) {
      return Hosting.ENDING;
    }
    if (state instanceof Working) {
      return Hosting.WORKING;
    }
    if (state instanceof Waiting) {
      return Hosting.WAITING;
    }
    return state instanceof Reading ? Hosting.READING : Hosting.QUEUED;
  }

  /**
   * Returns the state that users see.
   *
   * @param controller the answer of the controller; empty if there was none
   * @param nodes the nodes that offer devices
   */
  SearchStatus status(
      Optional<ControllerProtocol.Status> controller, WorkerNodes nodes, Instant now) {
    SearchStage stage = saved.shown(hosting());
    String message = saved.statusText(hosting(), retries.trouble());
    if (message.isEmpty()
        && stage != SearchStage.PAUSED
        && needsPermission
        && nodes.count() > 0 // after a restart, the nodes are only reconnecting
        && !nodes.allowPrograms()) {
      message = NO_PROGRAMS;
    }
    boolean isLed = stage == SearchStage.STARTING || stage == SearchStage.RUNNING;
    if (message.isEmpty() && isLed && areWorkersSetAside) {
      message = "it waits, because all its workers are set aside";
    }
    return new SearchStatus(
        run(),
        stage,
        saved.priority(),
        saved.weight(),
        message.isEmpty() && isLed ? waiting(nodes) : message,
        controller.or(this::last),
        elapsedSeconds(now),
        stage == SearchStage.RUNNING && !lacksNodes(nodes)
            ? controller.map(status -> status.standing().remainingSeconds()).orElse(Double.NaN)
            : Double.NaN,
        saved.submitter(),
        lacksNodes(nodes));
  }

  /** Whether the search has its turn, but no node can work on it. */
  boolean lacksNodes(WorkerNodes nodes) {
    return work().isPresent()
        && saved.stage() == SearchStage.RUNNING
        && (areWorkersSetAside
            || !waiting(nodes).isEmpty()
            || (needsPermission && !nodes.allowPrograms()));
  }

  /**
   * The status recorded when the search was last paused, if any. Used while the search has no
   * controller.
   */
  private Optional<ControllerProtocol.Status> last() {
    return paused
        .filter(standing -> work().isEmpty())
        .map(
            standing ->
                new ControllerProtocol.Status(standing, List.of(), "", 0, Double.NaN, false));
  }

  /** Why no node is working on the search; empty if a node is working on it. */
  private String waiting(WorkerNodes nodes) {
    return nodes.count() == 0
        ? NO_WORKERS
        : work().flatMap(work -> nodes.trouble(work.session())).orElse("");
  }

  /**
   * The time since the submission. It is never negative, even if the clocks of the core nodes
   * differ.
   */
  private double elapsedSeconds(Instant now) {
    return Math.max(0, Duration.between(Instant.parse(saved.accepted()), now).toSeconds());
  }
}
