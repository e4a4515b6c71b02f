package org.actornas.analysis.evidence;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The runs that use the same strategy with the same settings.
 *
 * @param label the {@linkplain RunEvidence#label label} that the runs share
 * @param runs the runs, sorted by seed
 */
public record StrategyRuns(String label, List<RunEvidence> runs) {

  /**
   * Groups runs by label. Random search comes first. The other labels keep the order of {@code
   * runs}.
   */
  public static List<StrategyRuns> of(List<RunEvidence> runs) {
    Map<String, List<RunEvidence>> byLabel =
        runs.stream()
            .sorted(comparing(run -> !run.isRandom()))
            .collect(groupingBy(RunEvidence::label, LinkedHashMap::new, toList()));
    return byLabel.entrySet().stream()
        .map(
            same ->
                new StrategyRuns(
                    same.getKey(),
                    same.getValue().stream().sorted(comparingLong(RunEvidence::seed)).toList()))
        .toList();
  }

  /**
   * Returns the runs that used random search. If several of one variant have the same seed, only
   * the first is included.
   */
  public static List<RunEvidence> random(List<StrategyRuns> strategies) {
    return strategies.stream()
        .filter(StrategyRuns::isRandom)
        .flatMap(strategy -> strategy.seeds().stream())
        .toList();
  }

  /** See {@link RunEvidence#plainLabel}. */
  public String plainLabel() {
    return runs.get(0).plainLabel();
  }

  public SearchTerms terms() {
    return runs.get(0).terms();
  }

  public boolean hasPolicy() {
    return runs.get(0).hasPolicy();
  }

  public boolean isRandom() {
    return runs.get(0).isRandom();
  }

  /**
   * The first run of each seed. A second run with the same seed is not independent, so it is
   * excluded from means, spreads and tests.
   */
  public List<RunEvidence> seeds() {
    Set<Long> seen = new HashSet<>();
    return runs.stream().filter(run -> seen.add(run.seed())).toList();
  }
}
