package org.actornas.api;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.actornas.protocol.architecture.JsonLiteral;
import org.jspecify.annotations.Nullable;

/** Converts choices between the user's Java objects and the forms that a search uses. */
final class JavaValues {
  private static final JsonMapper JSON = new JsonMapper();

  /** How deeply a choice may be nested. With the groups around it, it fits into a configuration. */
  private static final int NESTING = 32;

  private JavaValues() {}

  /**
   * Returns an unmodifiable copy of some choices.
   *
   * @throws IllegalArgumentException if JSON cannot express a choice
   */
  static List<@Nullable Object> copyOf(String decision, List<?> choices) {
    try {
      return list(choices, JavaValues::requirePlain, 0);
    } catch (IllegalArgumentException e) {
      throw new IllegalArgumentException(
          "the decision '%s' has %s".formatted(decision, e.getMessage()), e);
    }
  }

  private static Object requirePlain(Object value) {
    if (value instanceof String || value instanceof Number || value instanceof Boolean) {
      return value;
    }
    throw new IllegalArgumentException(
        "the choice %s of %s: expected a text, a number, a boolean, null, a List or a Map"
            .formatted(value, value.getClass()));
  }

  /** Prepares choices for Typesafe Config, which would round big integers to doubles. */
  static List<@Nullable Object> forConfig(List<?> choices) {
    return list(
        choices,
        value ->
            value instanceof BigInteger
                ? ConfigFactory.parseString("value = " + value).getValue("value")
                : value,
        0);
  }

  /** Converts the choices of a search space, by name, to the user's form. */
  static Choices choices(Map<String, Object> ofSpace) {
    Map<String, @Nullable Object> values = new LinkedHashMap<>();
    ofSpace.forEach((name, choice) -> values.put(name, plain(choice)));
    return new Choices(values);
  }

  /** Converts a choice of a search space to the user's form. */
  static @Nullable Object plain(Object choice) {
    return choice instanceof JsonLiteral literal ? read(literal.text()) : choice;
  }

  /** Reads the text of {@code architecture.json}. */
  static Choices choices(String architectureJson) {
    if (!(read(architectureJson) instanceof Map<?, ?> fields)) {
      throw new IllegalArgumentException("not an architecture: " + architectureJson);
    }
    Map<String, @Nullable Object> values = new LinkedHashMap<>();
    fields.forEach((name, choice) -> values.put(name.toString(), choice));
    return new Choices(values);
  }

  /** Returns a value that is equal for equal choices, whichever classes their numbers have. */
  static @Nullable Object comparable(@Nullable Object choice) {
    return map(
        choice,
        value -> {
          Object plain =
              value instanceof BigDecimal || value instanceof Float
                  ? ConfigValueFactory.fromAnyRef(value).unwrapped()
                  : value;
          return plain instanceof Integer || plain instanceof Long
              ? BigInteger.valueOf(((Number) plain).longValue())
              : plain;
        },
        0);
  }

  private static @Nullable Object read(String json) {
    try {
      return JSON.readValue(json, Object.class);
    } catch (JsonProcessingException e) {
      throw new IllegalArgumentException("not JSON: " + json, e);
    }
  }

  /** Copies a value, and converts everything in it that is neither null, a list nor a map. */
  private static @Nullable Object map(
      @Nullable Object value, UnaryOperator<Object> conversion, int depth) {
    if (value instanceof List<?> list) {
      return list(list, conversion, deeper(depth));
    }
    if (value instanceof Map<?, ?> fields) {
      Map<String, @Nullable Object> copy = new LinkedHashMap<>();
      fields.forEach((key, field) -> copy.put(key(key), map(field, conversion, deeper(depth))));
      return Collections.unmodifiableMap(copy);
    }
    return value == null ? null : conversion.apply(value);
  }

  private static List<@Nullable Object> list(
      List<?> values, UnaryOperator<Object> conversion, int depth) {
    List<@Nullable Object> copy = new ArrayList<>();
    values.forEach(value -> copy.add(map(value, conversion, depth)));
    return Collections.unmodifiableList(copy);
  }

  private static int deeper(int depth) {
    if (depth > NESTING) {
      throw new IllegalArgumentException(
          "a choice with more than %d lists and maps inside each other".formatted(NESTING));
    }
    return depth + 1;
  }

  private static String key(@Nullable Object key) {
    if (key instanceof String text) {
      return text;
    }
    throw new IllegalArgumentException("a Map with the key %s: expected a text".formatted(key));
  }
}
