package org.actornas.cluster;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.HostProtocol.SearchStatus;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.runs.HostedSearch;

/**
 * The open and recently ended searches of a cluster. The queue decides which searches get a leader.
 */
final class SearchQueue {
  /** The maximum number of ended searches shown in the status. */
  private static final int SHOWN_ENDS = 20;

  private final int atOnce;

  /** The open searches by name. */
  private final Map<String, LedSearch> open = new HashMap<>();

  /** The recently ended searches, newest first. */
  private final Deque<HostedSearch> ended = new ArrayDeque<>();

  /**
   * @param atOnce the number of searches that run at the same time
   */
  SearchQueue(int atOnce) {
    this.atOnce = atOnce;
  }

  /** Adds an open search, or moves an ended search to the list of ended searches. */
  void add(HostedSearch search) {
    forget(search.run());
    if (search.stage().isOpen()) {
      open.put(search.run(), new LedSearch(search));
      return;
    }
    open.remove(search.run());
    ended.addFirst(search);
    if (ended.size() > SHOWN_ENDS) {
      ended.removeLast();
    }
  }

  /**
   * Returns an open search.
   *
   * @param run the name of the search; may be empty if only one search is open
   */
  Optional<LedSearch> search(String run) {
    return run.isEmpty() && open.size() == 1
        ? open.values().stream().findAny()
        : Optional.ofNullable(open.get(run));
  }

  /** Explains to the user why {@link #search} finds no search. */
  String missing(String run) {
    if (!run.isEmpty()) {
      boolean isOver = ended.stream().anyMatch(search -> search.run().equals(run));
      return isOver ? "search %s is over".formatted(run) : "no search %s is open".formatted(run);
    }
    return open.isEmpty()
        ? "no search is open"
        : "several searches are open. Name one of them: "
            + String.join(", ", open.keySet().stream().sorted().toList());
  }

  /** Removes an ended search from the list. */
  void forget(String run) {
    ended.removeIf(earlier -> earlier.run().equals(run));
  }

  Collection<LedSearch> open() {
    return open.values();
  }

  private List<LedSearch> inTurn() {
    return open.values().stream()
        .sorted(Comparator.comparing(LedSearch::saved, HostedSearch.TURN))
        .toList();
  }

  /**
   * The open searches that no user has stopped, in queue order. Stopped searches bypass the queue,
   * because they only save their results.
   */
  private Stream<LedSearch> running() {
    return inTurn().stream().filter(search -> search.saved().stop().isEmpty());
  }

  private Stream<LedSearch> stopped() {
    return open.values().stream().filter(search -> !search.saved().stop().isEmpty());
  }

  /** The searches to preempt. */
  List<LedSearch> displaced() {
    return running()
        .skip(atOnce)
        .filter(search -> search.hasLeader() && !search.isEnding())
        .toList();
  }

  /**
   * The searches that need a leader now. A search that is waiting for a retry keeps its turn, so no
   * other search takes its place.
   *
   * @param live the number of leaders that have not ended
   */
  List<LedSearch> next(int live) {
    long room = atOnce - live + stopped().filter(LedSearch::hasLeader).count();
    return Stream.concat(
            stopped().filter(LedSearch::needsLeader),
            running().limit(atOnce).filter(LedSearch::needsLeader).limit(Math.max(0, room)))
        .toList();
  }

  /**
   * Divides the nodes among the running searches. If all searches are paused, the first one keeps
   * the nodes until it is {@linkplain LedSearch#isAtRest at rest}.
   */
  void divide(WorkerNodes nodes) {
    List<LedSearch> led =
        inTurn().stream()
            .filter(search -> search.work().isPresent())
            .sorted(Comparator.comparing(LedSearch::isAtRest))
            .toList();
    long running =
        led.stream().filter(search -> search.saved().stage() != SearchStage.PAUSED).count();
    nodes.assign(
        led.stream().flatMap(search -> search.work().stream()).toList(),
        led.stream()
            .collect(
                Collectors.toMap(
                    search -> search.work().orElseThrow().session(),
                    search -> search.saved().weight())),
        (int) Math.max(led.stream().limit(1).filter(first -> !first.isAtRest()).count(), running));
  }

  /**
   * Returns the status of each search.
   *
   * @param running the controllers' answers, keyed by search name
   */
  List<SearchStatus> status(
      Map<String, ControllerProtocol.Status> running, WorkerNodes nodes, Instant now) {
    List<SearchStatus> searches = new ArrayList<>();
    inTurn()
        .forEach(
            search ->
                searches.add(
                    search.status(Optional.ofNullable(running.get(search.run())), nodes, now)));
    ended.forEach(
        search ->
            searches.add(
                new SearchStatus(
                    search.run(),
                    search.stage(),
                    search.priority(),
                    search.weight(),
                    search.message(),
                    Optional.empty(),
                    Double.NaN,
                    Double.NaN,
                    search.submitter(),
                    false)));
    return searches;
  }
}
