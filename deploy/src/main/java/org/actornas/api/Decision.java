package org.actornas.api;

import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One design decision in an architecture, such as the number of layers.
 *
 * @param name any text. Decisions may share a name if their conditions exclude each other
 * @param choices the values to choose from: strings, numbers, booleans, null, and lists and maps of
 *     these. The keys of a map are strings
 * @param conditions maps the names of other decisions to lists of choices. This decision applies
 *     only if each of those decisions took one of its listed choices
 */
public record Decision(
    String name, List<@Nullable Object> choices, Map<String, List<@Nullable Object>> conditions) {
  public Decision {
    choices = JavaValues.copyOf(name, choices);
    conditions = Collections.unmodifiableMap(new LinkedHashMap<>(conditions));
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
