package org.actornas.analysis.evidence;

import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.ToDoubleBiFunction;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;

/**
 * A column of the paper's Table 1: a measure of similarity or difference between two architectures.
 * If the controller remembers its choices, similar architectures have similar hidden states. The
 * distance between states then correlates negatively with a measure of similarity, and positively
 * with a measure of difference.
 *
 * @param function makes the measure's function for one thread
 * @param undefined the reason why the measure cannot be computed; empty if it can
 */
public record PairMeasure(
    String title,
    Supplier<ToDoubleBiFunction<Architecture, Architecture>> function,
    Optional<String> undefined) {

  /** A measure whose function is thread-safe. */
  public static PairMeasure of(
      String title, ToDoubleBiFunction<Architecture, Architecture> function) {
    return new PairMeasure(title, () -> function, Optional.empty());
  }

  /**
   * Counts the decisions that are active in both architectures and have the same choice. Two
   * numbers count in part, by how close they are.
   */
  static PairMeasure commonChoices(SearchSpace space) {
    return of(
        "common choices",
        (a, b) -> {
          boolean[] inA = space.active(a.decisions());
          boolean[] inB = space.active(b.decisions());
          return IntStream.range(0, space.size())
              .filter(step -> inA[step] && inB[step])
              .mapToDouble(
                  step -> 1 - space.levels(step).distance(a.decision(step), b.decision(step)))
              .sum();
        });
  }
}
