package org.actornas.controller.finals;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;

/**
 * The trials that have met the bounds. The best are final candidates, because new samples may all
 * miss the bounds.
 */
public final class FeasibleTrials {
  private final Objectives objectives;

  /** The values of the second objective that should each have a model. */
  private final List<Double> bounds;

  private final List<Trial> trials = new ArrayList<>();

  private final boolean keepsAll;

  /**
   * @param keepsAll whether the trials of a search without bounds count too
   */
  public FeasibleTrials(Objectives objectives, List<Double> bounds, boolean keepsAll) {
    this.keepsAll = keepsAll;
    this.objectives = objectives;
    this.bounds = objectives.others().isEmpty() ? List.of() : bounds;
  }

  /** Takes lines of the history, in any order. */
  public void add(List<Trial> lines) {
    if (keepsAll || !objectives.constraints().isEmpty() || !bounds.isEmpty()) {
      lines.stream()
          .filter(
              one ->
                  one.stage() == Phase.CONTROLLER
                      && objectives.succeeded(one)
                      && objectives.accepts(one.result()))
          .forEach(trials::add);
    }
  }

  /**
   * Returns about this many of the best architectures, and at least one for each bound that was
   * met.
   */
  public List<Architecture> best(int count) {
    trials.sort(objectives.bestFirst());
    if (objectives.others().isEmpty()) {
      return trials.stream().map(Trial::architecture).distinct().limit(count).toList();
    }
    if (bounds.isEmpty()) {
      List<Ranking.Entry> front = objectives.rank(trials).front();
      int taken = Math.min(count, front.size());
      return IntStream.range(0, taken)
          .mapToObj(i -> front.get(i * (front.size() - 1) / Math.max(1, taken - 1)).architecture())
          .toList();
    }
    Objective second = objectives.others().get(0);
    return bounds.stream()
        .flatMap(
            bound ->
                trials.stream()
                    .filter(one -> second.cost(second.of(one.result())) <= second.cost(bound))
                    .map(Trial::architecture)
                    .distinct()
                    .limit(Math.max(1, count / bounds.size())))
        .distinct()
        .toList();
  }
}
