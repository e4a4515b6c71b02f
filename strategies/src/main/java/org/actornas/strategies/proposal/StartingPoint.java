package org.actornas.strategies.proposal;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.work.Report;

/**
 * Settings that the user wants tried before any proposal of the strategy.
 *
 * @param given the JSON values that the user has written, as the architecture has them
 * @param architecture an architecture with these values
 * @param decisions how many of its first decisions the finals train
 * @param result what the user has measured before, so that no trial need run
 * @param name what the user calls it; may be empty
 * @param isOptional whether it enters the finals only by its rank
 */
public record StartingPoint(
    SearchSpace space,
    Map<String, Object> given,
    Architecture architecture,
    int decisions,
    Optional<Report> result,
    String name,
    boolean isOptional) {

  /** The first few different architectures of some starting points. */
  public static List<Architecture> architecturesOf(List<StartingPoint> points, int most) {
    return points.stream().map(StartingPoint::architecture).distinct().limit(most).toList();
  }

  public Architecture trained() {
    return architecture.first(decisions);
  }

  /** Whether an architecture has all the given values. */
  public boolean isMetBy(Architecture other) {
    return result.isPresent() // then all values are given, and there may be thousands of points
        ? architecture.equals(other)
        : space.choicesOf(other).entrySet().containsAll(given.entrySet());
  }
}
