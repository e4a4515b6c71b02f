package org.actornas.controller.search;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.actornas.controller.strategy.UntriedProposals;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.Untried;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.plan.SearchSettings;

/**
 * Keeps a search from trying an architecture twice, if its settings ask for that. An architecture
 * counts as tried as soon as it is sampled. Also knows which starting points are still untried.
 */
final class Coverage {
  private final Optional<ControllerSettings.Distinct> settings;
  private Optional<Untried> untried;

  private final List<StartingPoint> startWith;
  private List<StartingPoint> waiting;

  /** Shared weights say nothing at first, so their starting points are final candidates. */
  private final Next.Purpose startsAt;

  /** Whether they are also the first trials, because the shared weights are trained and fixed. */
  private final boolean leadsTrials;

  Coverage(
      Optional<ControllerSettings.Distinct> settings,
      List<StartingPoint> startWith,
      SearchSettings search) {
    this.leadsTrials = search.hasFixedWeights();
    this.startsAt = search.usesSharedWeights() ? Next.Purpose.CANDIDATES : Next.Purpose.STEP;
    this.startWith = startWith;
    this.waiting = new ArrayList<>(startWith);
    this.settings = settings;
    this.untried = settings.map(distinct -> new Untried(distinct.space()));
  }

  void tried(List<Architecture> architectures) {
    untried.ifPresent(left -> architectures.forEach(left::remove));
    waiting.removeIf(point -> architectures.stream().anyMatch(point::isMetBy));
  }

  /** The architectures of the starting points with which a sample begins. */
  List<Architecture> first(Next.Sample sample) {
    if (leadsTrials && sample.purpose() == Next.Purpose.STEP) {
      return startWith.stream()
          .skip(sample.firstCounter())
          .limit(sample.count())
          .map(StartingPoint::architecture)
          .toList();
    }
    return (startsAt == Next.Purpose.STEP ? waiting : startWith)
        .stream()
            .map(StartingPoint::architecture)
            .distinct()
            .limit(sample.purpose() == startsAt ? sample.count() : 0)
            .toList();
  }

  /**
   * Marks what a resumed search has tried. If the search had no success, or nothing left to try,
   * its failed architectures get a new chance, because the user may have removed the cause. An
   * outdated failure always gets one.
   *
   * @param running the architectures of the steps that have no result yet
   */
  void restore(Objectives objectives, List<Trial> history, List<Architecture> running) {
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
  boolean isComplete() {
    return untried.filter(Untried::isEmpty).isPresent();
  }

  /** The number of architectures that have been tried. */
  int size() {
    return untried.map(Untried::tried).orElse(0);
  }

  /** The source of the next step's architectures; empty if the strategy may repeat itself. */
  Optional<UntriedProposals> proposals(List<Architecture> running) {
    return untried.map(
        left -> new UntriedProposals(left, running, settings.orElseThrow().random()));
  }

  /** How often a step evaluates each of its architectures. */
  int repeats() {
    return settings.map(ControllerSettings.Distinct::repeats).orElse(1);
  }

  /** Lists each architecture of a step once for each repeat. */
  SearchEvent.StepSampled repeated(SearchEvent.StepSampled step) {
    return new SearchEvent.StepSampled(
        step.policyVersion(),
        repeated(step.architectures()),
        repeated(step.entropies()),
        repeated(step.logProbabilities()));
  }

  private <T> List<T> repeated(List<T> elements) {
    return elements.stream().flatMap(one -> Collections.nCopies(repeats(), one).stream()).toList();
  }
}
