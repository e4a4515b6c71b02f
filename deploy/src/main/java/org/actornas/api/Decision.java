package org.actornas.api;

import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * One design decision in an architecture, such as the number of layers.
 *
 * @param name any text. Decisions may share a name if their conditions exclude each other
 * @param choices the values to choose from: strings, numbers, booleans, null, and lists and maps of
 *     these. The keys of a map are strings. A {@link Range} must be the only choice
 * @param conditions maps the names of other decisions to lists of choices. This decision applies
 *     only if each of those decisions took one of its listed choices
 */
public record Decision(
    String name, List<@Nullable Object> choices, Map<String, List<@Nullable Object>> conditions) {
  public Decision {
    choices =
        choices.size() == 1 && choices.get(0) instanceof Range range
            ? Collections.<@Nullable Object>singletonList(range)
            : JavaValues.copyOf(name, choices);
    conditions = Collections.unmodifiableMap(new LinkedHashMap<>(conditions));
  }

  /**
   * The numbers from {@code min} to {@code max}. They are integers if both bounds and the step are.
   *
   * @param step the distance of two values; 0 for every integer or real number
   * @param log whether each power of ten is equally likely
   */
  public record Range(Number min, Number max, Number step, boolean log) {}

  /** Creates a decision among the real numbers from {@code min} to {@code max}. */
  public static Decision real(String name, double min, double max) {
    return of(name, new Range(min, max, 0, false));
  }

  /** Creates a decision among the integers from {@code min} to {@code max}. */
  public static Decision integer(String name, long min, long max) {
    return of(name, new Range(min, max, 0, false));
  }

  /** Returns a copy whose range is logarithmic. */
  public Decision log() {
    return with(old -> new Range(old.min, old.max, old.step, true));
  }

  /** Returns a copy whose range has only {@code min}, {@code min + step} and so on. */
  public Decision step(Number step) {
    return with(old -> new Range(old.min, old.max, step, old.log));
  }

  private Decision with(UnaryOperator<Range> change) {
    Range range =
        range()
            .orElseThrow(
                () ->
                    new IllegalStateException(
                        "the decision '%s' lists its choices: expected Decision.real or Decision.integer"
                            .formatted(name)));
    return new Decision(
        name, Collections.<@Nullable Object>singletonList(change.apply(range)), conditions);
  }

  private Optional<Range> range() {
    return choices.size() == 1 && choices.get(0) instanceof Range range
        ? Optional.of(range)
        : Optional.empty();
  }

  /** Returns a copy that applies only if another decision is from {@code min} to {@code max}. */
  public Decision whenBetween(String earlier, double min, double max) {
    return when(
        earlier,
        Map.of("min", Math.max(min, -Double.MAX_VALUE), "max", Math.min(max, Double.MAX_VALUE)));
  }

  /** The entry in {@code search-space.decisions}. */
  Map<String, Object> hocon() {
    Map<String, Object> when = new LinkedHashMap<>();
    conditions.forEach((earlier, values) -> when.put(earlier, JavaValues.forConfig(values)));
    Map<String, Object> entry = new HashMap<>(Map.of("name", name, "when", when));
    range()
        .ifPresentOrElse(
            range -> {
              // as texts, because Typesafe Config may turn 1.0 into 1
              entry.putAll(
                  Map.of(
                      "min", range.min.toString(), "max", range.max.toString(), "log", range.log));
              if (range.step.doubleValue() != 0) {
                entry.put("step", range.step.toString());
              }
            },
            () -> entry.put("choices", JavaValues.forConfig(choices)));
    return entry;
  }

  /** Creates an unconditional decision. */
  public static Decision of(String name, @Nullable Object... choices) {
    return new Decision(name, listOf(choices), Map.of());
  }

  /**
   * Returns a copy with an extra condition: the decision named {@code earlier} must take one of the
   * given values.
   */
  public Decision when(String earlier, @Nullable Object... values) {
    Map<String, List<@Nullable Object>> more = new LinkedHashMap<>(conditions);
    more.put(earlier, listOf(values));
    return new Decision(name, choices, more);
  }

  /** Java passes a single {@code null} as the array itself. */
  private static List<@Nullable Object> listOf(@Nullable Object @Nullable [] values) {
    return values == null ? Collections.singletonList(null) : Arrays.asList(values.clone());
  }
}
