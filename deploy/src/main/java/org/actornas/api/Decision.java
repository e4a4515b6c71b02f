package org.actornas.api;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * One design decision in an architecture, such as the number of layers.
 *
 * @param name a unique name made of letters, digits, hyphens and underscores
 * @param choices the values to choose from: strings, numbers or booleans
 * @param conditions maps the names of earlier decisions to lists of choices. This decision applies
 *     only if each of those decisions took one of its listed choices
 */
public record Decision(String name, List<Object> choices, Map<String, List<Object>> conditions) {
  public Decision {
    choices = List.copyOf(choices);
    conditions = Collections.unmodifiableMap(new LinkedHashMap<>(conditions));
    for (Object choice : choices) {
      if (!(choice instanceof String || choice instanceof Number || choice instanceof Boolean)) {
        throw new IllegalArgumentException(
            "the decision '%s' has the choice %s of %s: expected a text, a number or a boolean"
                .formatted(name, choice, choice.getClass()));
      }
    }
  }

  /** Creates an unconditional decision. */
  public static Decision of(String name, Object... choices) {
    return new Decision(name, List.of(choices), Map.of());
  }

  /**
   * Returns a copy with an extra condition: the decision named {@code earlier} must take one of the
   * given values.
   */
  public Decision when(String earlier, Object... values) {
    Map<String, List<Object>> more = new LinkedHashMap<>(conditions);
    more.put(earlier, List.of(values));
    return new Decision(name, choices, more);
  }
}
