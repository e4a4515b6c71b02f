package org.actornas.web;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The parameters of a request. A wrong value causes an {@link IllegalArgumentException} with a
 * message for the user.
 */
record Parameters(Map<String, List<String>> values) {
  List<String> all(String name) {
    return values.getOrDefault(name, List.of());
  }

  /** The value of a parameter; empty if it is missing or has no text. */
  Optional<String> text(String name) {
    return all(name).stream().findFirst().filter(text -> !text.isEmpty());
  }

  String required(String name) {
    return text(name).orElseThrow(() -> new IllegalArgumentException(name + " is missing"));
  }

  Optional<Integer> integer(String name) {
    return text(name).map(text -> parsed(name, text, Integer::valueOf, "a whole number"));
  }

  Optional<Double> number(String name) {
    return text(name).map(text -> parsed(name, text, Double::valueOf, "a number"));
  }

  Optional<Instant> time(String name) {
    return text(name)
        .map(text -> parsed(name, text, Instant::parse, "a time such as 2026-01-02T03:04:05Z"));
  }

  /**
   * Parses a value. The parser throws an {@link IllegalArgumentException} if the value is wrong.
   */
  static <T> T parsed(String name, String text, Function<String, T> parser, String expected) {
    try {
      return parser.apply(text);
    } catch (IllegalArgumentException | DateTimeException e) {
      throw new IllegalArgumentException(
          "%s is '%s'; expected %s".formatted(name, text, expected), e);
    }
  }
}
