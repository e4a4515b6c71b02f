package org.actornas.analysis.evidence;

import static java.util.stream.Collectors.joining;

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

  /** The number of keys that both variants have, but with different values. */
  long distance(RunVariant other) {
    return settings.entrySet().stream()
        .filter(
            one ->
                !one.getValue().equals(other.settings.getOrDefault(one.getKey(), one.getValue())))
        .count();
  }
}
