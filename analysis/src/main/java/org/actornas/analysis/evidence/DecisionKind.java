package org.actornas.analysis.evidence;

import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The decisions that share a chart of their probabilities.
 *
 * @param label the name of the chart, as part of a file name
 * @param unit the word for a position on the horizontal axis
 * @param steps the index of the decision at each position
 * @param names the name of each position
 */
public record DecisionKind(String label, String unit, List<Integer> steps, List<String> names) {

  public static DecisionKind of(String label, String unit, int[] steps, IntFunction<String> name) {
    return new DecisionKind(
        label,
        unit,
        IntStream.of(steps).boxed().toList(),
        IntStream.of(steps).mapToObj(name).toList());
  }
}
