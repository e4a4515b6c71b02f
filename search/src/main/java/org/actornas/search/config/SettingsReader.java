package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigList;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads keys below {@code nas} and collects every mistake instead of stopping at the first one.
 *
 * <p>{@link #rejectUnknownKeys} reports the keys that were never read.
 */
final class SettingsReader {
  private static final String ROOT = "nas";

  /** Extends the message about an invalid value, for the keys whose values a user can add to. */
  private static final Map<String, String> MORE_VALUES =
      Map.of(
          "evaluation.kind",
          "; further kinds come from the class path, such as a jar in the distribution's lib/",
          "finals.yardstick",
          "; the baseline model of a supernet is nas.yardstick");

  private final Config config;
  private final Set<String> known = new LinkedHashSet<>();
  private final Map<String, Object> values = new HashMap<>();
  private final Set<String> faulty = new HashSet<>();
  private final List<ConfigProblem> problems;

  /** The mistake in each value. A substitution gives the same value to several keys. */
  private final IdentityHashMap<ConfigValue, String> reported = new IdentityHashMap<>();

  /**
   * @param problems receives the mistakes
   */
  SettingsReader(Config config, List<ConfigProblem> problems) {
    this.config = config;
    this.problems = problems;
  }

  /** Every key that was read. */
  Set<String> knownKeys() {
    return known;
  }

  /**
   * The values of all keys that were read, as text. Leaves out the keys of {@code nas.cluster},
   * because they belong to a node and include a secret.
   */
  Map<String, String> texts() {
    Map<String, String> texts = new HashMap<>();
    values.forEach(
        (name, value) ->
            texts.put(
                name, value instanceof Number ? value.toString() : asWritten(name, value(name))));
    texts.keySet().removeIf(name -> Key.isIn(List.of("nas.cluster"), name));
    return Map.copyOf(texts);
  }

  /**
   * Returns the value of a key. If the value is missing or not allowed, reports the mistake and
   * returns empty.
   */
  <T> Optional<T> read(Key<T> key) {
    String name = name(key.path());
    known.add(name);
    if (!config.hasPath(name)) {
      reportMissing(name, key);
      return Optional.empty();
    }
    try {
      T value = key.parser().apply(config, name);
      if (key.allowed().test(value)) {
        values.put(name, value);
        return Optional.of(value);
      }
    } catch (InvalidValueException e) {
      report(name, String.valueOf(e.getMessage()));
      return Optional.empty();
    } catch (RuntimeException otherType) {
      // reported below as an invalid value
    }
    report(
        name,
        "expected "
            + key.expected()
            + MORE_VALUES.getOrDefault(key.path(), "")
            + Spelling.suggestion(asWritten(name, value(name)), key.labels()));
    return Optional.empty();
  }

  /** Whether a previously read key has the given value. */
  boolean has(String path, Object value) {
    return value.toString().equals(String.valueOf(values.get(name(path))));
  }

  /**
   * Checks that the values of two keys are compatible. Skips the check if either value is already
   * invalid.
   *
   * @param <A> the type of the first key
   * @param <B> the type of the other key
   * @param fits whether the two values are allowed together
   * @param mistake the error message for incompatible values. In it, {@code %s} stands for the
   *     value of the other key
   */
  @SuppressWarnings("unchecked") // SearchKeys and ClusterKeys define the types
  <A, B> void compare(String path, String otherPath, BiPredicate<A, B> fits, String mistake) {
    Object value = values.get(name(path));
    Object other = values.get(name(otherPath));
    if (value != null && other != null && !fits.test((A) value, (B) other)) {
      report(
          name(path),
          mistake.formatted(other instanceof List ? other : config.getString(name(otherPath))));
    }
  }

  /** Reports a mistake in a key that was read. */
  void reject(String path, String mistake) {
    report(name(path), mistake);
  }

  private static String name(String path) {
    return ROOT + "." + path;
  }

  /** Reports every key that is set and was never read. */
  void rejectUnknownKeys() {
    if (config.hasPath(ROOT) && config.getValue(ROOT) instanceof ConfigObject object) {
      rejectUnknownKeys(ROOT, object);
    }
  }

  private void rejectUnknownKeys(String group, ConfigObject object) {
    object.keySet().stream()
        .sorted()
        .forEach(
            name -> {
              String key = group + "." + name;
              ConfigValue value = object.get(name);
              if (value == null || known.contains(key) || faulty.contains(key)) {
                return;
              }
              if (!isGroup(key)) {
                problems.add(
                    new ConfigProblem(key, "", place(value), "unknown key" + meant(group, name)));
              } else if (value instanceof ConfigObject inner) {
                rejectUnknownKeys(key, inner);
              }
            });
  }

  private boolean isGroup(String key) {
    return known.stream().anyMatch(each -> each.startsWith(key + "."));
  }

  /**
   * Suggests a similar name, preferably from the same group. If no name is similar, lists the names
   * in the group.
   */
  private String meant(String group, String name) {
    List<String> neighbours =
        known.stream()
            .filter(key -> key.startsWith(group + "."))
            .map(key -> key.substring(group.length() + 1).replaceFirst("\\..*", ""))
            .distinct()
            .toList();
    return Spelling.nearest(name, neighbours)
        .map(each -> group + "." + each)
        .or(() -> elsewhere(name))
        .map(key -> "; did you mean " + key + "?")
        .orElseGet(() -> "; " + group + " has " + String.join(", ", neighbours));
  }

  private Optional<String> elsewhere(String name) {
    List<String> all = known.stream().flatMap(SettingsReader::withGroups).distinct().toList();
    return Spelling.nearest(name, all.stream().map(SettingsReader::lastName).distinct().toList())
        .map(
            near ->
                all.stream()
                    .filter(key -> lastName(key).equals(near))
                    .collect(Collectors.joining(" or ")));
  }

  /** Returns a key and the groups that contain it, except for the outermost group. */
  private static Stream<String> withGroups(String key) {
    return Stream.iterate(
        key, each -> each.contains("."), each -> each.substring(0, each.lastIndexOf('.')));
  }

  private static String lastName(String key) {
    return key.substring(key.lastIndexOf('.') + 1);
  }

  /**
   * Reports that a key has no value. Either the key is null, or one of its parents is not a group.
   */
  private void reportMissing(String name, Key<?> key) {
    String existing = name;
    while (!config.hasPathOrNull(existing)) {
      existing = existing.substring(0, existing.lastIndexOf('.'));
    }
    report(
        existing,
        existing.equals(name)
            ? "expected " + key.expected()
            : "expected a group of keys: " + existing + " { ... }");
  }

  private void report(String name, String mistake) {
    if (faulty.add(name)) { // reports an invalid key only once, even if it is read twice
      values.remove(name);
      ConfigValue value = value(name);
      if (!mistake.equals(reported.put(value, mistake))) {
        String shown =
            value instanceof ConfigList ? WrittenValue.hocon(value) : asWritten(name, value);
        problems.add(new ConfigProblem(name, shown, place(value), mistake));
      }
    }
  }

  /**
   * Returns where a value was set. A group that a command-line option created has no line number,
   * so this method returns where the group's first key was set.
   */
  private static String place(ConfigValue value) {
    ConfigValue first = value;
    while (first instanceof ConfigObject group
        && !group.isEmpty()
        && group.origin().lineNumber() < 1) {
      first = group.values().iterator().next();
    }
    return ConfigProblem.place(first.origin());
  }

  /** Returns the value of a key, even if it is null. {@link Config#getValue} would reject null. */
  private ConfigValue value(String key) {
    ConfigValue value = config.root();
    for (String name : key.split("\\.")) {
      value = Objects.requireNonNull(((ConfigObject) value).get(name));
    }
    return value;
  }

  /** Returns a value as the user wrote it. A number keeps all its digits. */
  private String asWritten(String name, ConfigValue value) {
    return switch (value.valueType()) {
      case OBJECT, LIST, NULL -> ValueText.of(WrittenCost.withoutTables(name, value));
      default -> config.getString(name);
    };
  }
}
