package org.actornas.deploy.interfaces;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.actornas.search.config.ConfigProblem;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;

/**
 * Finds presets, keys and the named values of keys by giving them to the reader of configurations.
 * The listed ones are tried too, because the reader accepts names that reference.conf omits.
 */
final class ConfigurationInterfaces {
  private static final String NONSENSE = "nonsense";
  private static final String CHOICES = "expected one of ";

  private ConfigurationInterfaces() {}

  static void addTo(Inventory inventory) throws InvalidConfigException {
    Set<String> presets = new TreeSet<>(ConfigSources.PRESETS);
    presets.addAll(inventory.listed("preset"));
    for (String preset : presets) {
      if (problems(new ConfigSources().preset(preset)).isEmpty()) {
        inventory.add("preset", preset);
      }
    }

    Set<String> keys = new TreeSet<>(inventory.listed("key"));
    new ConfigSources().resolve().merged().entrySet().forEach(entry -> keys.add(entry.getKey()));
    keys.forEach(key -> addKey(inventory, key));
  }

  private static void addKey(Inventory inventory, String key) {
    List<String> rejection = mistakes(key, NONSENSE);
    if (rejection.stream().anyMatch(mistake -> mistake.startsWith("unknown key"))) {
      return;
    }
    inventory.add("key", key);
    List<String> values = new ArrayList<>(inventory.listed("value " + key));
    for (String mistake : rejection) {
      if (mistake.startsWith(CHOICES)) {
        values.addAll(List.of(mistake.substring(CHOICES.length()).split(";")[0].split(", ")));
      }
    }
    for (String value : values) {
      // A known value may break a rule that involves another key, which gives a different message.
      List<String> mistakes = mistakes(key, value);
      if (rejection.stream()
          .noneMatch(text -> mistakes.stream().anyMatch(m -> m.startsWith(text)))) {
        inventory.add("value", key, value);
      }
    }
  }

  /** Returns the messages about a key, or about a group that contains it, if it has this value. */
  private static List<String> mistakes(String key, String value) {
    return problems(new ConfigSources().assignment(key + "=" + value)).stream()
        .filter(problem -> (key + ".").startsWith(problem.key() + "."))
        .map(ConfigProblem::expected)
        .toList();
  }

  private static List<ConfigProblem> problems(ConfigSources sources) {
    try {
      sources.resolve();
      return List.of();
    } catch (InvalidConfigException e) {
      return e.problems();
    }
  }
}
