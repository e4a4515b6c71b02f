package org.actornas.runs.plan;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.actornas.protocol.trial.Merit;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;

/**
 * Counts the trials that have ended since the last one that improved the best result or the front.
 */
public final class Patience {
  private final Objectives objectives;
  private final int limit;
  private final List<Merit> unbeaten = new ArrayList<>();
  private long fruitless;

  public Patience(Budget budget, Objectives objectives) {
    this.limit = budget.patience();
    this.objectives = objectives;
  }

  /** Counts lines of the history, in their order. The repeats of a step count by their mean. */
  public void add(List<Trial> lines) {
    lines.stream()
        .filter(line -> limit > 0 && !line.confirms())
        .collect(
            Collectors.groupingBy(
                line -> Map.entry(line.step(), line.architecture()),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .forEach(this::count);
  }

  private void count(List<Trial> repeats) {
    Report result = Report.mean(repeats.stream().map(Trial::result).toList());
    Merit merit = objectives.merit(result);
    if (!result.hasFailed()
        && unbeaten.stream()
            .allMatch(
                old ->
                    merit.beats(old)
                        || !(old.beats(merit) || Arrays.equals(old.costs(), merit.costs())))) {
      unbeaten.removeIf(merit::beats);
      unbeaten.add(merit);
      fruitless = 0;
    } else if (!unbeaten.isEmpty() && !repeats.get(0).isGiven()) {
      fruitless++;
    }
  }

  public Optional<Budget.Part> reached() {
    return limit > 0 && fruitless >= limit ? Optional.of(Budget.Part.PATIENCE) : Optional.empty();
  }
}
