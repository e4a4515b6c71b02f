package org.actornas.analysis.evidence;

import static java.util.Comparator.comparing;
import static java.util.Comparator.comparingLong;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

  /** Whether a user means these runs by a strategy, a label, or a variant's {@code key=value}. */
  public boolean isCalled(String name) {
    return List.of(strategy(), label, plainLabel()).contains(name) || variant().has(name);
  }

  /**
   * Of other groups with a seed in common, the first one that is most like this one: it has the
   * same strategy if possible, and then the fewest different settings.
   */
  public Optional<StrategyRuns> closest(List<StrategyRuns> others) {
    return others.stream()
        .filter(other -> runs.stream().anyMatch(run -> other.withSeed(run.seed()).isPresent()))
        .min(
            comparing((StrategyRuns other) -> !other.strategy().equals(strategy()))
                .thenComparingInt(other -> variant().differences(other.variant()).size()));
  }

  /** The run that counts for a seed. */
  public Optional<RunEvidence> withSeed(long seed) {
    return runs.stream().filter(run -> run.seed() == seed).findFirst();
  }

  public RunVariant variant() {
    return runs.get(0).search().variant();
  }

  private String strategy() {
    return runs.get(0).strategy();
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
