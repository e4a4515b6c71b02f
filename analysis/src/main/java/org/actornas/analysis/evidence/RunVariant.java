package org.actornas.analysis.evidence;

import static java.util.stream.Collectors.joining;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/**
 * How the settings of a run differ from those of the other runs in a report.
 *
 * @param settings the run's values of the keys in which the runs differ. A key that its strategy
 *     ignores is left out
 * @param naming enough of these keys to tell apart the variants of the run's strategy
 */
public record RunVariant(Map<String, String> settings, List<String> naming) {
  public static final RunVariant NONE = new RunVariant(Map.of(), List.of());

  /** What follows the strategy in a label, such as {@code " [policy.temperature = 5]"}. */
  String suffix() {
    return naming.isEmpty()
        ? ""
        : naming.stream()
            .map(key -> key + " = " + settings.get(key))
            .collect(joining("; ", " [", "]"));
  }

  /** The keys that both variants have, but with different values. */
  public List<String> differences(RunVariant other) {
    return settings.keySet().stream()
        .filter(
            key ->
                other.settings.containsKey(key)
                    && !other.settings.get(key).equals(settings.get(key)))
        .toList();
  }

  /** Whether a text such as {@code policy.temperature=5} gives one of the {@link #settings}. */
  boolean has(String assignment) {
    String[] sides = assignment.split("=", 2);
    String value = settings.get(sides[0].strip().replaceFirst("^nas\\.", ""));
    if (value == null || sides.length < 2) {
      return false;
    }
    try {
      return new BigDecimal(value).compareTo(new BigDecimal(sides[1].strip())) == 0;
    } catch (NumberFormatException e) {
      return value.equals(sides[1].strip());
    }
  }
}
