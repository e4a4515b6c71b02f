package org.actornas.deploy.node;

import akka.actor.typed.ActorRef;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.actornas.deploy.node.HostedSearch.Hosting;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.HostProtocol.SearchStatus;
import org.actornas.protocol.NodeProtocol;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.protocol.status.Standing;

/** An open search on the cluster, with its persisted state and its current leader, if any. */
final class LedSearch {
  private static final String NO_WORKERS =
      "it waits for a worker node; nas node --config conf/worker.conf starts one";

  private final Clock clock;
  private final LongSupplier nanoTime;
  private final Retries retries = new Retries();
  private HostedSearch saved;
  private Optional<ActorRef<SearchLeader.Command>> leader = Optional.empty();
  private Optional<SearchLeader.Offered> offered = Optional.empty();

  /**
   * The progress of the search when it was last paused. Users see it while the search has no
   * controller.
   */
  private Optional<Standing> paused = Optional.empty();

  private boolean isEnding;
  private boolean isWaiting;

  /** The monotonic time at which the controller started. */
  private long begun;

  /**
   * @param clock measures the time since submission
   * @param nanoTime a monotonic clock
   */
  LedSearch(HostedSearch saved, Clock clock, LongSupplier nanoTime) {
    this.saved = saved;
    this.clock = clock;
    this.nanoTime = nanoTime;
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
  }

  // ---- the leader

  Optional<ActorRef<SearchLeader.Command>> leader() {
    return leader;
  }

  void onLed(ActorRef<SearchLeader.Command> by) {
    leader = Optional.of(by);
    isWaiting = false;
  }

  void onOffered(SearchLeader.Offered offer) {
    offered = Optional.of(offer);
    paused = Optional.empty();
    begun = nanoTime.getAsLong();
  }

  void onEpoch(Duration took) {
    retries.clear();
    offered.ifPresent(offer -> offer.remaining().epochEnded(took, sinceBegun()));
  }

  void onPaused(Standing standing) {
    paused = Optional.of(standing);
  }

  /** Withdraws the ended search from all nodes. Its final state is not saved yet. */
  void onOver() {
    isEnding = true;
    offered = Optional.empty();
  }

  /** Removes the leader from the search. */
  void onReleased() {
    leader = Optional.empty();
    offered = Optional.empty();
    isEnding = false;
  }

  /** Removes a leader that has failed. Returns the delay until the next attempt. */
  Duration onBroken(String reason) {
    onReleased();
    isWaiting = true;
    paused = Optional.empty(); // the progress recorded at the last pause may be stale
    return retries.after(reason);
  }

  /** Ends the delay after a failure, so that the search can get a leader again. */
  void onRetry() {
    isWaiting = false;
  }

  boolean needsLeader() {
    return leader.isEmpty() && !isWaiting;
  }

  boolean isEnding() {
    return isEnding;
  }

  /** The message that assigns the search to a node; empty while the search has no controller. */
  Optional<NodeProtocol.Assigned> work() {
    return offered.map(SearchLeader.Offered::search);
  }

  // ---- what users see

  Hosting hosting() {
    if (isEnding) {
      return Hosting.ENDING;
    }
    if (offered.isPresent()) {
      return Hosting.WORKING;
    }
    if (isWaiting) {
      return Hosting.WAITING;
    }
    return leader.isPresent() ? Hosting.READING : Hosting.QUEUED;
  }

  /**
   * Returns the state that users see.
   *
   * @param controller the answer of the controller; empty if there was none
   * @param nodes the nodes that offer devices
   */
  SearchStatus status(Optional<ControllerProtocol.Status> controller, WorkerNodes nodes) {
    SearchStage stage = saved.shown(hosting());
    String message = saved.statusText(hosting(), retries.trouble());
    boolean isLed = stage == SearchStage.STARTING || stage == SearchStage.RUNNING;
    return new SearchStatus(
        run(),
        stage,
        saved.priority(),
        saved.weight(),
        message.isEmpty() && isLed ? waiting(nodes) : message,
        controller.or(this::last),
        elapsedSeconds(),
        stage == SearchStage.RUNNING
            ? controller.map(status -> remainingSeconds(status, nodes)).orElse(Double.NaN)
            : Double.NaN);
  }

  /**
   * The status recorded when the search was last paused, if any. Used while the search has no
   * controller.
   */
  private Optional<ControllerProtocol.Status> last() {
    return paused
        .filter(standing -> offered.isEmpty())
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
  private double elapsedSeconds() {
    return Math.max(
        0, Duration.between(Instant.parse(saved.accepted()), clock.instant()).toSeconds());
  }

  private double remainingSeconds(ControllerProtocol.Status status, WorkerNodes nodes) {
    if (offered.isEmpty()) {
      return Double.NaN;
    }
    Duration estimate =
        offered
            .get()
            .remaining()
            .estimate(
                status.standing(), sinceBegun(), nodes.tokens(offered.get().search().session()));
    return estimate == null ? Double.NaN : estimate.toSeconds();
  }

  private Duration sinceBegun() {
    return Duration.ofNanos(nanoTime.getAsLong() - begun);
  }
}
