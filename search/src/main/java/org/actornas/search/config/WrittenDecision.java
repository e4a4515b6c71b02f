package org.actornas.search.config;

import static java.util.stream.Collectors.joining;

import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.JsonLiteral;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.search.text.Printable;

/** One entry of {@code search-space.decisions}, with a valid name and valid choices. */
final class WrittenDecision implements When.Owner {
  private static final List<String> KEYS =
      List.of("name", "choices", "min", "max", "step", "log", "when");

  /** The keys with which other tools describe a range. */
  static final Set<String> RANGE_KEYS =
      Set.of("min", "max", "low", "high", "lower", "upper", "step", "log", "range", "bounds");

  /** The number of choices that an error message lists. */
  private static final int LISTED = 20;

  private final ConfigObject object;
  private final String name;
  private final List<ConfigValue> values;
  private final List<Object> choices;
  private final Optional<WrittenRange> range;
  private final Map<String, Integer> byMeaning = new HashMap<>();

  /** Lets a condition name the choice {@code 1.0} as {@code 1} or {@code "1"}. */
  private final Map<String, Integer> byLooseText = new HashMap<>();

  /**
   * @throws InvalidValueException if the entry is invalid
   */
  WrittenDecision(ConfigValue value) {
    if (!(value instanceof ConfigObject entry)) {
      throw mistake(value, "expected { name = ..., choices = [...] }");
    }
    this.object = entry;
    requireKnownKeys(entry);
    this.name = name(entry);
    this.range = range(entry, name);
    this.values = range.isPresent() ? List.of() : values(entry, name);
    for (int index = 0; index < values.size(); index++) {
      ConfigValue choice = values.get(index);
      Integer first = byMeaning.put(WrittenValue.meaning(choice), index);
      if (first != null) {
        throw mistake(entry, twice(name, shown(values.get(first)), shown(choice)));
      }
      byLooseText.putIfAbsent(String.valueOf(choice.unwrapped()), index);
    }
    this.choices = values.stream().map(WrittenValue::choice).toList();
  }

  private static Optional<WrittenRange> range(ConfigObject entry, String name) {
    if (WrittenRange.KEYS.stream().noneMatch(entry::containsKey)) {
      return Optional.empty();
    }
    if (entry.containsKey("choices")) {
      throw mistake(
          entry,
          "'%s' has choices and a range: expected either choices, or min and max".formatted(name));
    }
    try {
      return Optional.of(new WrittenRange(entry));
    } catch (IllegalArgumentException e) {
      throw mistake(
          entry,
          "the range %s: %s"
              .formatted(WrittenValue.hocon(entry.withoutKey("when")), e.getMessage()));
    }
  }

  private static String twice(String name, String first, String second) {
    String mistake = "'%s' has the choice %s twice".formatted(name, second);
    return first.equals(second)
        ? mistake
        : "%s, because %s has the same value. If they are versions, write them in double quotes: \"%s\", \"%s\""
            .formatted(mistake, first, first, second);
  }

  private static void requireKnownKeys(ConfigObject entry) {
    Set<String> unknown = new TreeSet<>(entry.keySet());
    KEYS.forEach(unknown::remove);
    if (unknown.stream().anyMatch(RANGE_KEYS::contains)) {
      throw noRange(entry, unknown);
    }
    if (!unknown.isEmpty()) {
      String key = unknown.iterator().next();
      throw mistake(
          entry,
          "it has '%s': expected name, choices or min, max, step and log, and when%s"
              .formatted(key, Spelling.suggestion(key, KEYS)));
    }
  }

  private static InvalidValueException noRange(ConfigObject entry, Set<String> keys) {
    return mistake(
        entry,
        "it has %s, but a range is written as { name = lr, min = 1e-5, max = 1e-1, log = true }"
            .formatted(String.join(", ", new TreeSet<>(keys))));
  }

  private static String name(ConfigObject entry) {
    ConfigValue value = entry.get("name");
    if (value == null
        || value.valueType() == ConfigValueType.NULL
        || WrittenValue.isNested(value)
        || WrittenValue.text(value).isBlank()) {
      throw mistake(
          entry,
          "its name is '%s': expected a text, such as name = layers or name = \"blocks[0].width\""
              .formatted(value == null ? "" : shown(value)));
    }
    String name = WrittenValue.text(value);
    if (name.length() > ConfigLimits.NAME) {
      throw mistake(
          entry,
          "its name has %,d characters: expected at most %,d"
              .formatted(name.length(), ConfigLimits.NAME));
    }
    if (name.matches("(?s)['‘’‚“”„«»].*['‘’“”«»]")) {
      throw mistake(
          entry,
          "its name is %s, with the quotes: write it in straight double quotes, \"%s\""
              .formatted(name, name.substring(1, name.length() - 1)));
    }
    return name;
  }

  private static List<ConfigValue> values(ConfigObject entry, String name) {
    ConfigValue written = entry.get("choices");
    if (written instanceof ConfigObject group) {
      throw group.keySet().stream().anyMatch(RANGE_KEYS::contains)
          ? noRange(entry, group.keySet())
          : mistake(
              entry,
              "'%s' has the choices %s: expected a list in square brackets"
                  .formatted(name, shown(group)));
    }
    List<ConfigValue> values =
        written == null || written.valueType() == ConfigValueType.NULL ? List.of() : list(written);
    if (values.isEmpty() || values.size() > ConfigLimits.CHOICES) {
      throw mistake(
          entry,
          "'%s' has %d choices: expected choices = [...] with 1 to %,d of them"
              .formatted(name, values.size(), ConfigLimits.CHOICES));
    }
    return values;
  }

  /** Returns the elements of a list. Any other value counts as a list of one element. */
  static List<ConfigValue> list(ConfigValue value) {
    return value instanceof ConfigList list ? List.copyOf(list) : List.of(value);
  }

  String name() {
    return name;
  }

  /** Call it after {@link #divideFor} has seen all conditions. */
  SearchSpace.Decision decision(List<SearchSpace.Condition> conditions) {
    return range
        .map(written -> new SearchSpace.Decision(name, written.range(), conditions))
        .orElseGet(() -> new SearchSpace.Decision(name, choices, conditions));
  }

  /** Prepares a range for a condition on it. */
  void divideFor(ConfigValue wanted) {
    range.ifPresent(written -> written.divideFor(wanted));
  }

  boolean isRange() {
    return range.isPresent();
  }

  @Override
  public Optional<ConfigValue> when() {
    return Optional.ofNullable(object.get("when"));
  }

  /** Finds the indices of the choices that a condition names. */
  List<Integer> indicesOf(ConfigValue wanted) {
    if (range.isPresent()) {
      return range.get().bins(wanted);
    }
    return Optional.ofNullable(byMeaning.get(WrittenValue.meaning(wanted)))
        .or(() -> Optional.ofNullable(byLooseText.get(String.valueOf(wanted.unwrapped()))))
        .map(List::of)
        .or(() -> WrittenRange.Interval.of(wanted).map(this::indicesIn))
        .orElse(List.of());
  }

  private List<Integer> indicesIn(WrittenRange.Interval interval) {
    return IntStream.range(0, choices.size())
        .filter(i -> JsonLiteral.number(choices.get(i)).filter(interval::contains).isPresent())
        .boxed()
        .toList();
  }

  /** Lists the first choices for an error message. */
  String listedChoices() {
    if (range.isPresent()) {
      return range.get().range().toString();
    }
    return choices.stream()
        .limit(LISTED)
        .map(Objects::toString)
        .collect(joining(", ", "[", choices.size() > LISTED ? ", ...]" : "]"));
  }

  static String shown(ConfigValue value) {
    return WrittenValue.choice(value).toString();
  }

  @Override
  public InvalidValueException mistake(String what) {
    return mistake(object, what);
  }

  private static InvalidValueException mistake(ConfigValue decision, String what) {
    int line = decision.origin().lineNumber();
    return new InvalidValueException(
        "the decision%s is wrong: %s"
            .formatted(line < 1 ? "" : " in line " + line, Printable.of(what)));
  }
}
