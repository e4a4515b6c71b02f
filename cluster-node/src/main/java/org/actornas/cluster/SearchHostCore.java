package org.actornas.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.HostProtocol;
import org.actornas.protocol.NodeProtocol;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.protocol.log.LogEvent;
import org.actornas.runs.HostedSearch;
import org.slf4j.Logger;

/**
 * Decides when the searches of a cluster get and lose their leaders. A change of a search takes
 * effect only after the host has saved it. {@link LedSearch} shows the states of one search.
 */
final class SearchHostCore {
  /** An action for {@link SearchHost} to carry out. */
  sealed interface Action {}

  /** Starts a leader, unless another node has become the host. */
  record Lead(HostedSearch search) implements Action {}

  record TellLeader(String run, SearchLeader.Command command) implements Action {}

  /** Asks a leader to save its search. Answered by {@link SearchHostCore#onHandedOver}. */
  record Preempt(String run) implements Action {}

  record StopLeader(String run) implements Action {}

  record DivideNodes() implements Action {}

  record RetryLater(String run, Duration delay) implements Action {}

  record CancelRetry(String run) implements Action {}

  private final SearchQueue searches;
  private final Supplier<Logger> log;
  private final List<Action> actions = new ArrayList<>();

  /** The number of leaders still alive. Each occupies a port for weight transfers. */
  private int live;

  /** Takes over the searches that an earlier host has saved. */
  SearchHostCore(SearchQueue searches, Supplier<Logger> log) {
    this.searches = searches;
    this.log = log;
    leadNext();
  }

  /** Returns the actions decided since the last call, in order. */
  List<Action> actions() {
    List<Action> decided = List.copyOf(actions);
    actions.clear();
    return decided;
  }

  // ---- users

  void onAccepted(HostedSearch search) {
    searches.add(search);
    LogEvent.SEARCH_ACCEPTED.log(log.get(), search.run());
    leadNext();
  }

  /** Whether a command asks to resume a search that is not open. */
  boolean reopens(HostProtocol.SearchCommand command) {
    return (command instanceof HostProtocol.Continue || command instanceof HostProtocol.Amend)
        && !command.run().isEmpty()
        && searches.search(command.run()).isEmpty();
  }

  /** Determines what a command would do. Nothing changes before {@link #onSaved}. */
  CommandEffect effectOf(HostProtocol.SearchCommand command, Predicate<String> hasBegun) {
    return searches
        .search(command.run())
        .map(of -> CommandEffect.of(command, of.saved(), of.hosting(), hasBegun.test(of.run())))
        .orElseGet(() -> CommandEffect.unchanged(false, missing(command)));
  }

  private String missing(HostProtocol.SearchCommand command) {
    return command instanceof HostProtocol.Continue && searches.open().isEmpty()
        ? "no search is paused. To resume a stopped search, give its name"
        : searches.missing(command.run());
  }

  /** Applies a change of a search, and passes a message on if the search has a leader. */
  void onSaved(HostedSearch next, Optional<ControllerProtocol> forward) {
    if (searches.search(next.run()).isEmpty()) {
      onAccepted(next); // a user has resumed an ended search
      return;
    }
    LedSearch search = searches.search(next.run()).orElseThrow();
    logPause(search.saved().stage(), next);
    search.onSaved(next);
    if (search.hasLeader()) {
      forward.ifPresent(message -> tell(search, new SearchLeader.Forward(message)));
    }
    if (!next.stage().isOpen()) {
      letGo(search);
      actions.add(new CancelRetry(next.run()));
      searches.add(next);
    }
    leadNext();
  }

  private void logPause(SearchStage before, HostedSearch next) {
    if (before != SearchStage.PAUSED && next.stage() == SearchStage.PAUSED) {
      LogEvent.SEARCH_PAUSED.log(log.get(), next.run());
    } else if (before == SearchStage.PAUSED && next.stage() == SearchStage.RUNNING) {
      LogEvent.SEARCH_CONTINUED.log(log.get(), next.run());
    }
  }

  // ---- leaders

  void onOffered(LedSearch search, NodeProtocol.Assigned work) {
    search.onOffered(work);
    actions.add(new DivideNodes());
  }

  /** Takes the nodes from a search before its leader writes the final files. */
  void onOver(LedSearch search, List<String> devices) {
    search.onOver();
    actions.add(new DivideNodes());
    tell(search, new SearchLeader.Finish(devices));
  }

  void onEndSaved(HostedSearch over) {
    LogEvent.SEARCH_OVER.log(log.get(), over.run(), over.stage().label(), over.message());
    onSaved(over, Optional.empty());
  }

  /** A preempted leader has saved its search, or has not answered in time. */
  void onHandedOver(LedSearch search) {
    if (searches.displaced().contains(search)) {
      letGo(search);
      LogEvent.SEARCH_QUEUED.log(log.get(), search.run());
      leadNext();
    } else if (search.saved().stage() == SearchStage.RUNNING) {
      // no other search needs the slot any more, so this search continues
      tell(search, new SearchLeader.Forward(new ControllerProtocol.ContinueSearch()));
    }
  }

  /**
   * Stops the leader of a search after a failure and tries again later. The cause, such as a full
   * disk or an unmounted corpus, may be temporary.
   */
  void onBroken(LedSearch search, String reason) {
    letGo(search);
    Duration delay = search.onBroken(reason);
    LogEvent.SEARCH_BROKEN.log(log.get(), search.run(), reason, delay.toMillis() / 1000.0);
    actions.add(new RetryLater(search.run(), delay));
  }

  void onRetry(String run) {
    searches.search(run).ifPresent(LedSearch::onRetry);
    leadNext();
  }

  void onLeaderGone() {
    live--;
    leadNext();
  }

  /** Preempts the searches that have lost their turn, and leads those whose turn it is. */
  private void leadNext() {
    searches.displaced().forEach(search -> actions.add(new Preempt(search.run())));
    for (LedSearch search : searches.next(live)) {
      search.onLed();
      live++;
      actions.add(new Lead(search.saved()));
    }
    actions.add(new DivideNodes());
  }

  private void letGo(LedSearch search) {
    if (search.hasLeader()) {
      actions.add(new StopLeader(search.run()));
    }
    search.onReleased();
    actions.add(new DivideNodes());
  }

  private void tell(LedSearch search, SearchLeader.Command command) {
    actions.add(new TellLeader(search.run(), command));
  }
}
