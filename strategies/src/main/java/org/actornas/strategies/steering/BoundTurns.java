package org.actornas.strategies.steering;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.JsonLiteral;
import org.actornas.protocol.architecture.SearchSpace;

/**
 * Gives proposals the bounds in turn, if a decision says which bound an architecture fills. A
 * strategy that chose the bound would neglect some.
 *
 * @param step the place of that decision
 * @param levels its choice for each bound
 */
public record BoundTurns(SearchSpace space, int step, List<Integer> levels) {

  /** Empty unless there are bounds, and a decision of this name lists them all. */
  public static Optional<BoundTurns> of(SearchSpace space, String name, List<Double> bounds) {
    return IntStream.range(0, space.size())
        .filter(step -> space.name(step).equals(name) && !bounds.isEmpty())
        .mapToObj(step -> new BoundTurns(space, step, levels(space.decisions().get(step), bounds)))
        .filter(turns -> !turns.levels.contains(-1))
        .findFirst();
  }

  private static List<Integer> levels(SearchSpace.Decision decision, List<Double> bounds) {
    List<Double> values =
        decision.choices().stream()
            .map(choice -> JsonLiteral.number(choice).map(Number::doubleValue).orElse(Double.NaN))
            .toList();
    return bounds.stream().map(values::indexOf).toList();
  }

  /** Returns a proposal with the bound whose turn it is. */
  public Architecture of(Architecture proposal, long counter) {
    int[] choices = proposal.decisions();
    choices[step] = levels.get(Math.floorMod(counter, levels.size()));
    return space.architecture(choices);
  }
}
