package org.actornas.protocol.work;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The result that a user's program reports after evaluating an architecture.
 *
 * @param reward the reward, or NaN if the program failed. Higher is better
 * @param numbers any other numbers that the program reported
 * @param failure why the program failed, and where its output is; empty if it succeeded
 * @param stopped whether the program was stopped early, because other architectures had better
 *     rewards
 * @param promotions the number of {@linkplain Rungs rungs} that the program has passed
 */
public record Report(
    double reward, List<NamedNumber> numbers, String failure, boolean stopped, int promotions) {
  public Report {
    numbers = List.copyOf(numbers);
  }

  /** The report of a program that was not stopped. */
  public Report(double reward, List<NamedNumber> numbers, String failure) {
    this(reward, numbers, failure, false, 0);
  }

  /** Returns a copy of this report, marked as stopped early. */
  public Report asLast() {
    return new Report(reward, numbers, failure, true, promotions);
  }

  /** Returns a copy of this report with the given number of passed rungs. */
  public Report promoted(int rungs) {
    return new Report(reward, numbers, failure, stopped, rungs);
  }

  /** The report of a program that succeeded. */
  public static Report of(double reward, List<NamedNumber> numbers) {
    return new Report(reward, numbers, "");
  }

  /** The report of a program that failed. */
  public static Report failed(String failure) {
    return new Report(Double.NaN, List.of(), failure);
  }

  public boolean hasFailed() {
    return Double.isNaN(reward);
  }

  public record NamedNumber(String name, double value) {}

  /** The reported numbers, keyed by name, in their original order. */
  public Map<String, Double> numbersByName() {
    Map<String, Double> named = new LinkedHashMap<>();
    numbers.forEach(number -> named.put(number.name(), number.value()));
    return named;
  }
}
