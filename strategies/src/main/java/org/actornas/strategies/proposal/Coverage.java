package org.actornas.strategies.proposal;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.Untried;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;

/**
 * Keeps a search from trying an architecture twice, if its settings ask for that. An architecture
 * counts as tried as soon as it is sampled. Also knows which starting points are still untried.
 */
public final class Coverage {
  private final Optional<Distinct> settings;
  private Optional<Untried> untried;

  private final List<StartingPoint> startWith;
  private final Map<Architecture, Report> results = new HashMap<>();
  private List<StartingPoint> waiting;

  public Coverage(Optional<Distinct> settings, List<StartingPoint> startWith) {
    this.startWith = startWith;
    startWith.forEach(
        point -> point.result().ifPresent(one -> results.putIfAbsent(point.architecture(), one)));
    this.waiting = new ArrayList<>(startWith);
    this.settings = settings;
    this.untried = settings.map(distinct -> new Untried(distinct.space()));
  }

  public void tried(List<Architecture> architectures) {
    untried.ifPresent(left -> architectures.forEach(left::remove));
    waiting.removeIf(point -> architectures.stream().anyMatch(point::isMetBy));
  }

  /** Whether the next starting point brings its result. */
  public boolean awaitsGivenResults() {
    return !waiting.isEmpty() && waiting.get(0).result().isPresent();
  }

  /** The result that the user already has for an architecture, if any. */
  public Optional<Report> givenResult(Architecture architecture) {
    return Optional.ofNullable(results.get(architecture));
  }

  /** The architectures of the next untried starting points. */
  public List<Architecture> startingPoints(int most) {
    return StartingPoint.architecturesOf(waiting, most);
  }

  /**
   * Marks what a resumed search has tried. If the search had no success, or nothing left to try,
   * its failed architectures get a new chance, because the user may have removed the cause. An
   * outdated failure always gets one.
   *
   * @param running the architectures of the steps that have no result yet
   */
  public void restore(Objectives objectives, List<Trial> history, List<Architecture> running) {
    List<Architecture> succeeded =
        history.stream().filter(objectives::succeeded).map(Trial::architecture).toList();
    tried(history.stream().filter(line -> !isOutdated(line)).map(Trial::architecture).toList());
    if (succeeded.isEmpty() || (isComplete() && running.isEmpty())) {
      untried = settings.map(distinct -> new Untried(distinct.space()));
      waiting = new ArrayList<>(startWith);
      tried(succeeded);
    }
    tried(running);
  }

  private boolean isOutdated(Trial line) {
    return settings.filter(distinct -> distinct.isOutdated().test(line.result())).isPresent();
  }

  /** Whether the whole search space has been tried. */
  public boolean isComplete() {
    return untried.filter(Untried::isEmpty).isPresent();
  }

  /** The number of architectures that have been tried. */
  public int size() {
    return untried.map(Untried::tried).orElse(0);
  }

  /** Begins a step with the untried starting points. */
  public Guidance guidance(int count, List<Architecture> running) {
    List<Architecture> given = startingPoints(count);
    return new Guidance(
        given,
        running,
        proposals(Stream.concat(running.stream(), given.stream()).toList()),
        List.of());
  }

  /** The source of the next step's architectures; empty if the strategy may repeat itself. */
  private Optional<UntriedProposals> proposals(List<Architecture> running) {
    return untried.map(
        left ->
            new UntriedProposals(
                left,
                running,
                settings.orElseThrow().random(),
                settings.orElseThrow().replacement()));
  }
}
