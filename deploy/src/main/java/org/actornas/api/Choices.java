package org.actornas.api;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * An architecture: the choice for each of its decisions.
 *
 * @param values the choices, keyed by decision name, in decision order. A decision whose conditions
 *     do not hold is omitted. A choice is a string, a number, a boolean, null, a list or a map
 */
public record Choices(Map<String, @Nullable Object> values) {
  public Choices {
    if (!(values instanceof WatchedValues)) {
      values = Collections.unmodifiableMap(new LinkedHashMap<>(values));
    }
  }

  /** Whether this architecture has a choice for a decision. */
  public boolean has(String decision) {
    return values.containsKey(decision);
  }

  /** Returns the chosen value of an integer-valued decision. */
  public int integer(String decision) {
    return choice(decision, Number.class).intValue();
  }

  /** Returns the chosen value of a numeric decision. */
  public double number(String decision) {
    return choice(decision, Number.class).doubleValue();
  }

  /** Returns the chosen value of a decision as text. */
  public String text(String decision) {
    return choice(decision, Object.class).toString();
  }

  /** Returns the chosen value of a boolean decision. */
  public boolean flag(String decision) {
    return choice(decision, Boolean.class);
  }

  /** Whether the chosen value of a decision is null. */
  public boolean isNull(String decision) {
    return has(decision) && values.get(decision) == null;
  }

  /** Returns the chosen value of a decision whose choice is a list of the given type. */
  public <T> List<T> list(String decision, Class<T> type) {
    List<?> list = choice(decision, List.class);
    if (!list.stream().allMatch(type::isInstance)) {
      throw new IllegalArgumentException(
          "the choice for '%s' is %s: expected a list of %s"
              .formatted(decision, list, type.getSimpleName()));
    }
    return list.stream().map(type::cast).toList();
  }

  private <T> T choice(String decision, Class<T> type) {
    Object choice = values.get(decision);
    if (choice == null || !type.isInstance(choice)) {
      throw new IllegalArgumentException(
          !has(decision)
              ? "the architecture %s has no decision '%s'".formatted(values, decision)
              : "the choice for '%s' is %s: expected a %s"
                  .formatted(decision, choice, type.getSimpleName()));
    }
    return type.cast(choice);
  }

  /** Returns a string such as {@code {layers=2, units=16}}. */
  @Override
  public String toString() {
    return values.toString();
  }
}
