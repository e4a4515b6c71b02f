package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The values that a stored run gets for the keys that were added after it was started. */
final class AddedKeys {
  private static final String FILE = "added-keys.conf";

  /** The value of each added key that reproduces the behaviour before the key existed. */
  static final Config VALUES = ConfigFactory.parseResources(AddedKeys.class.getClassLoader(), FILE);

  private AddedKeys() {}

  /** Whether a file sets every other key of a search, as the config.conf of any release does. */
  static boolean areAllThatIsMissing(Config file) {
    return file.isResolved()
        && NodeKeys.without(Reference.VALUES).entrySet().stream()
            .map(Map.Entry::getKey)
            .allMatch(key -> file.hasPath(key) || VALUES.hasPath(key));
  }

  /** Returns the values as text, in the form of {@link SearchConfig#values}. */
  static Map<String, String> texts() {
    List<ConfigProblem> problems = new ArrayList<>();
    Map<String, String> texts =
        new TreeMap<>(
            SearchKeys.read(VALUES.withFallback(Reference.VALUES).resolve(), problems)
                .orElseThrow(() -> new IllegalStateException(FILE + " is invalid: " + problems))
                .values());
    texts.keySet().removeIf(key -> !VALUES.hasPath(key));
    return texts;
  }
}
