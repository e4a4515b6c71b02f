package org.actornas.cluster;

import java.util.Optional;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.HostProtocol;
import org.actornas.protocol.HostProtocol.Answered;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.runs.HostedSearch;
import org.actornas.runs.HostedSearch.Hosting;

/**
 * The effect of a user's command on a search.
 *
 * @param search the new state of the search; empty if nothing changes
 * @param forward a message that is passed on to the controller, if the search has one
 * @param answer the answer to the user, which is sent after the new state has been saved
 */
record CommandEffect(
    Optional<HostedSearch> search, Optional<ControllerProtocol> forward, Answered answer) {

  static CommandEffect accepted(
      HostedSearch next, Optional<ControllerProtocol> forward, String text) {
    return new CommandEffect(Optional.of(next), forward, new Answered(true, text));
  }

  static CommandEffect unchanged(boolean done, String text) {
    return new CommandEffect(Optional.empty(), Optional.empty(), new Answered(done, text));
  }

  /**
   * Determines the effect of a command on an open search.
   *
   * @param hasBegun whether the search has ever started and may therefore have results
   */
  static CommandEffect of(
      HostProtocol.SearchCommand command, HostedSearch search, Hosting now, boolean hasBegun) {
    if (command instanceof HostProtocol.Stop stop) {
      return stop(search, now, hasBegun, stop.reason());
    } else if (command instanceof HostProtocol.Prioritize change) {
      return accepted(
          search.withPriority(change.priority()),
          Optional.empty(),
          "%s has priority %d".formatted(search.run(), change.priority()));
    }
    if (command instanceof HostProtocol.Weigh change) {
      return accepted(
          search.withWeight(change.weight()),
          Optional.empty(),
          "%s has weight %d".formatted(search.run(), change.weight()));
    }
    boolean isPaused = search.stage() == SearchStage.PAUSED;
    if (command instanceof HostProtocol.Pause) {
      return isPaused
          ? unchanged(false, "search %s is paused already".formatted(search.run()))
          : accepted(
              search.at(SearchStage.PAUSED),
              Optional.of(new ControllerProtocol.PauseSearch()),
              search.run() + " is paused");
    }
    if (!search.stop().isEmpty()) {
      return unchanged(
          false,
          "search %s is still saving its results. Resume it when it is stopped"
              .formatted(search.run()));
    }
    if (command instanceof HostProtocol.Amend) {
      return unchanged(
          false,
          "search %s has not ended, so its settings cannot change. First stop it with nas stop, which keeps its results"
              .formatted(search.run()));
    }
    return isPaused
        ? accepted(
            search.at(SearchStage.RUNNING),
            Optional.of(new ControllerProtocol.ContinueSearch()),
            search.run() + " is resumed")
        : unchanged(false, "search %s is not paused".formatted(search.run()));
  }

  /**
   * Asks the leader to end the search with its results so far. A search that has never started, or
   * is waiting for a retry, ends at once.
   */
  private static CommandEffect stop(
      HostedSearch search, Hosting now, boolean hasBegun, String reason) {
    if (now == Hosting.WAITING || (now == Hosting.QUEUED && !hasBegun)) {
      return accepted(
          search.over(SearchStage.STOPPED, reason), Optional.empty(), search.run() + " is stopped");
    }
    if (now == Hosting.ENDING || !search.stop().isEmpty()) {
      return unchanged(true, search.run() + " is ending already");
    }
    return accepted(
        search.stopping(reason),
        Optional.of(new ControllerProtocol.StopSearch(reason)),
        search.run() + " is stopping; it saves its results so far");
  }
}
