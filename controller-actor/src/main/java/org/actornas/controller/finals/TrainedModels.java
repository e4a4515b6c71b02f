package org.actornas.controller.finals;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.actornas.checkpoint.RunFile;
import org.actornas.controller.task.Finalist;
import org.actornas.protocol.trial.Objective;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.strategies.proposal.StartingPoint;

/**
 * The end of a {@link FinalStage} that has a winner.
 *
 * @param winners the winner of each bracket, the best first. The yardstick may be the winner
 * @param yardstick empty if there is none, or if it diverged each time
 * @param plan the rounds as they took place
 * @param all every model that took part
 * @param origins what to call an unnamed finalist, by its number
 */
public record TrainedModels(
    List<Finalist> winners,
    Optional<Finalist> yardstick,
    FinalsPlan plan,
    List<Finalist> all,
    Map<Long, String> origins) {
  public Finalist winner() {
    return winners.get(0);
  }

  /** The folder of a finalist's model within the run; empty if it is not trained to the end. */
  public String folder(Finalist one) {
    int place = winners.indexOf(one);
    return place < 0 ? "" : place == 0 ? RunFile.BEST.toString() : RunFile.frontModel(place + 1);
  }

  private FinalsResult.Entrant entrant(Finalist one, Objective main, List<StartingPoint> starts) {
    return new FinalsResult.Entrant(
        one.trial().architecture().text(),
        starts.stream()
            .filter(start -> start.architecture().equals(one.trial().architecture()))
            .map(StartingPoint::name)
            .findFirst()
            .filter(name -> !name.isEmpty())
            .orElse(origins.getOrDefault(one.number(), "")),
        one.bracket(),
        folder(one),
        one.done(),
        withMain(one, main),
        one.leader().orElse(Double.NaN));
  }

  /** A reward is not among the numbers of its report. */
  private static Map<String, Double> withMain(Finalist one, Objective main) {
    Map<String, Double> numbers = one.trial().result().numbersByName();
    numbers.putIfAbsent(main.name(), main.of(one.trial().result()));
    return numbers;
  }

  /** A design with another learning rate is an entrant like the others. */
  private boolean triesSettings(Finalist one) {
    return one.variant().isPresent() && origins.isEmpty();
  }

  public FinalsResult numbers(Objective main, List<StartingPoint> starts) {
    Finalist winner = winner();
    Map<String, Long> kept = new TreeMap<>();
    winners.forEach(one -> kept.put(folder(one), one.facts().kept()));
    yardstick.ifPresent(one -> kept.put(RunFile.YARDSTICK.toString(), one.facts().kept()));
    kept.values().removeIf(minibatches -> minibatches < 0);
    List<FinalsResult.Entrant> entrants =
        all.stream()
            .filter(one -> !triesSettings(one) && !one.yardstick())
            .map(one -> entrant(one, main, starts))
            .toList();
    return new FinalsResult(
        Math.max(plan.contenders(0), entrants.size()),
        winner.done(),
        winner.trial().result().numbersByName(),
        yardstick.map(one -> withMain(one, main)).orElse(Map.of()),
        all.stream()
            .filter(one -> triesSettings(one) && (one.done() > 0 || one.restarts() > 0))
            .map(
                one ->
                    new FinalsResult.Model(
                        one.yardstick() ? "" : one.trial().architecture().text(),
                        one.yardstick(),
                        one.done(),
                        one.trial().result().numbersByName()))
            .toList(),
        entrants,
        kept);
  }
}
