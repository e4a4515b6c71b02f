package org.actornas.search.migration;

import com.typesafe.config.ConfigValue;
import java.math.BigDecimal;
import java.util.Map;
import java.util.TreeMap;
import org.actornas.checkpoint.Identity;

/** Lifts the identity in a checkpoint as {@link StoredConfig} lifts the run's configuration. */
public final class StoredIdentity {
  private StoredIdentity() {}

  /**
   * Returns a saved identity with today's keys and values.
   *
   * @param now says which of the added keys belong to the identity of this search
   */
  public static Identity lifted(Identity saved, Identity now) {
    Map<String, String> settings = new TreeMap<>();
    saved.settings().forEach((key, value) -> settings.put(renamed(key), value));
    settings.keySet().removeIf(key -> StoredConfig.REMOVED.contains(withoutPrefix(key)));

    for (Map.Entry<String, String> key : now.settings().entrySet()) {
      String name = withoutPrefix(key.getKey());
      if (name.startsWith("nas.") && StoredConfig.ADDED.hasPath(name)) {
        settings.putIfAbsent(
            key.getKey(), spelledAs(key.getValue(), StoredConfig.ADDED.getValue(name)));
      }
    }
    if (StoredConfig.UNNAMED.equals(settings.get(StoredConfig.RECIPE))) {
      settings.put(StoredConfig.RECIPE, now.settings().get(StoredConfig.RECIPE));
    }
    return new Identity(saved.corpus(), settings);
  }

  private static String renamed(String key) {
    return StoredConfig.RENAMED.getOrDefault(key, key);
  }

  /** Some words before a key say when it is fixed. */
  private static String withoutPrefix(String key) {
    return key.substring(key.lastIndexOf(' ') + 1);
  }

  /** Returns the text of a value. An equal number takes the other's spelling, such as 0.0 for 0. */
  private static String spelledAs(String other, ConfigValue value) {
    String text = String.valueOf(value.unwrapped());
    boolean isEqualNumber =
        value.unwrapped() instanceof Number
            && other.matches("[\\d.]+")
            && new BigDecimal(other).compareTo(new BigDecimal(text)) == 0;
    return isEqualNumber ? other : text;
  }
}
