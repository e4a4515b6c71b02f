package org.actornas.api;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The result of evaluating an architecture.
 *
 * @param reward the architecture's score; higher is better. A search with named objectives reads
 *     only the numbers, so the reward may be NaN
 * @param numbers other numbers to record, by name
 */
public record Evaluation(double reward, Map<String, Double> numbers) {
  public Evaluation {
    numbers = Collections.unmodifiableMap(new LinkedHashMap<>(numbers));
  }

  /** Returns a result with a reward. A higher reward is better. */
  public static Evaluation reward(double reward) {
    return new Evaluation(reward, Map.of());
  }

  /** Returns a result with a loss. A lower loss is better, so the reward is the negative loss. */
  public static Evaluation loss(double loss) {
    return new Evaluation(-loss, Map.of("loss", loss));
  }

  /**
   * Returns a result with the objectives and constraints of the search under their names. Its
   * reward is the number {@code reward}, or else minus the number {@code loss}, or else NaN.
   */
  public static Evaluation of(Map<String, ? extends Number> numbers) {
    Map<String, Double> values = new LinkedHashMap<>();
    numbers.forEach((name, value) -> values.put(name, value.doubleValue()));
    Double reward = values.remove("reward");
    return new Evaluation(
        reward == null ? -values.getOrDefault("loss", Double.NaN) : reward, values);
  }

  /** Returns a copy of this result with an additional named number. */
  public Evaluation with(String name, double value) {
    Map<String, Double> more = new LinkedHashMap<>(numbers);
    more.put(name, value);
    return new Evaluation(reward, more);
  }
}
