package org.actornas.search.config;

import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import java.math.BigDecimal;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.protocol.architecture.NumberRange;

/** The range of an entry of {@code search-space.decisions}, and the conditions on it. */
final class WrittenRange {

  static final List<String> KEYS = List.of("min", "max", "step", "log");

  private final Set<Integer> edges = new HashSet<>();
  private NumberRange range;

  /**
   * @throws IllegalArgumentException if the range is invalid; the message says why
   */
  WrittenRange(ConfigObject entry) {
    BigDecimal min = number(entry, "min");
    BigDecimal max = number(entry, "max");
    boolean integer =
        Stream.of("min", "max", "step")
            .flatMap(key -> Stream.ofNullable(entry.get(key)))
            .allMatch(value -> WrittenValue.text(value).matches("[-+]?\\d+"));
    BigDecimal step =
        entry.containsKey("step") ? number(entry, "step") : BigDecimal.valueOf(integer ? 1 : 0);
    if (entry.containsKey("step")
        && (step.signum() <= 0
            || (min.compareTo(max) < 0 && step.compareTo(max.subtract(min)) > 0))) {
      throw new IllegalArgumentException(
          "its step is %s: expected more than 0, and at most max - min".formatted(step));
    }
    String log = Optional.ofNullable(entry.get("log")).map(WrittenDecision::shown).orElse("false");
    if (!log.matches("(?i)true|false")) {
      throw new IllegalArgumentException("its log is %s: expected true or false".formatted(log));
    }
    this.range =
        new NumberRange(
            new NumberRange.Bounds(min, max, step, Boolean.parseBoolean(log), integer), edges);
  }

  /**
   * @throws IllegalArgumentException if the key is missing or no number
   */
  static BigDecimal number(ConfigObject entry, String key) {
    Optional<ConfigValue> value = Optional.ofNullable(entry.get(key));
    return value
        .flatMap(WrittenRange::number)
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    "its %s is %s: expected a number"
                        .formatted(key, value.map(WrittenDecision::shown).orElse("missing"))));
  }

  /** Also reads a number in a text, which is what a variable or {@code .5} gives. */
  private static Optional<BigDecimal> number(ConfigValue value) {
    return Optional.of(WrittenDecision.shown(value))
        .filter(
            text ->
                text.matches("[-+]?(\\d{1,200}(\\.\\d{0,200})?|\\.\\d{1,200})([eE][-+]?\\d{1,3})?"))
        .map(BigDecimal::new);
  }

  /** What a condition such as {@code depth = { min = 3 }} allows. Both bounds are included. */
  record Interval(BigDecimal min, BigDecimal max) {

    private static final BigDecimal ENDLESS = new BigDecimal("1e999");

    static Optional<Interval> of(ConfigValue value) {
      return value instanceof ConfigObject group
              && !group.isEmpty()
              && Set.of("min", "max").containsAll(group.keySet())
              && group.values().stream().allMatch(bound -> number(bound).isPresent())
          ? Optional.of(
              new Interval(
                  group.containsKey("min") ? number(group, "min") : ENDLESS.negate(),
                  group.containsKey("max") ? number(group, "max") : ENDLESS))
          : Optional.empty();
    }

    boolean contains(BigDecimal value) {
      return value.compareTo(min) >= 0 && value.compareTo(max) <= 0;
    }
  }

  NumberRange range() {
    return range;
  }

  /** The levels from {@code first} to before {@code end}. */
  private record Part(int first, int end) {}

  private Optional<Part> part(ConfigValue wanted) {
    return Interval.of(wanted)
        // a search would never draw one given real number
        .or(
            () ->
                number(wanted)
                    .filter(any -> range.bounds().step().signum() > 0)
                    .map(x -> new Interval(x, x)))
        .map(all -> new Part(range.levelsBelow(all.min, false), range.levelsBelow(all.max, true)))
        .filter(part -> part.first < part.end);
  }

  /** Lets bins begin and end where a condition does. */
  void divideFor(ConfigValue wanted) {
    if (part(wanted).filter(part -> edges.addAll(List.of(part.first, part.end))).isPresent()) {
      range = new NumberRange(range.bounds(), edges);
    }
  }

  /** The bins with values that a condition names. */
  List<Integer> bins(ConfigValue wanted) {
    return part(wanted).stream()
        .flatMap(
            part ->
                IntStream.rangeClosed(range.choice(part.first), range.choice(part.end - 1)).boxed())
        .toList();
  }
}
