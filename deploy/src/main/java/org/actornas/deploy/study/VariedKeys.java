package org.actornas.deploy.study;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads entries such as {@code policy.temperature=1,5}, which say what a study varies. */
public final class VariedKeys {
  private VariedKeys() {}

  /**
   * Returns all combinations of the values, with keys that lack {@code nas.}. Without entries,
   * there is one empty combination.
   *
   * @throws IllegalArgumentException if an entry is wrong; the message begins with it
   */
  public static List<Map<String, String>> combinations(List<String> entries) {
    return combinations(entries, 2);
  }

  private static List<Map<String, String>> combinations(List<String> entries, int fewestValues) {
    List<Map<String, String>> combinations = List.of(Map.of());
    for (String entry : entries) {
      String[] sides = entry.split("=", 2);
      String key = sides[0].strip().replaceFirst("^nas\\.", "");
      List<String> values = sides.length < 2 ? List.of() : values(sides[1]);
      if (key.isEmpty() || values.size() < fewestValues || values.contains("")) {
        throw wrong(
            entry,
            "expected a key and %s, such as policy.temperature=1,5"
                .formatted(fewestValues > 1 ? "at least two different values" : "its values"));
      }
      if (!canVary(key)) {
        throw wrong(
            entry,
            "the keys of run and study cannot be varied. Use --seeds and --strategies, or report on several studies");
      }
      if (combinations.get(0).containsKey(key)) {
        throw wrong(entry, "the key is varied twice. List all its values in one place");
      }
      combinations =
          combinations.stream()
              .flatMap(before -> values.stream().map(value -> with(before, key, value)))
              .toList();
    }
    return combinations;
  }

  /** Returns the combinations that extend a study, for which a key needs only one value. */
  public static List<Map<String, String>> further(List<String> entries) {
    return combinations(entries, 1);
  }

  static boolean canVary(String key) {
    return !key.startsWith("run.") && !key.startsWith("study.") && !key.startsWith("facts.");
  }

  private static Map<String, String> with(Map<String, String> before, String key, String value) {
    Map<String, String> more = new LinkedHashMap<>(before);
    more.put(key, value);
    return more;
  }

  /** Splits at the commas that are not part of a list, an object or a quoted text. */
  private static List<String> values(String text) {
    List<String> values = new ArrayList<>();
    int start = 0;
    int depth = 0;
    boolean isQuoted = false;
    for (int i = 0; i < text.length(); i++) {
      char next = text.charAt(i);
      if (isQuoted || next == '"') {
        isQuoted ^= next == '"';
      } else if (next == '[' || next == '{') {
        depth++;
      } else if (next == ']' || next == '}') {
        depth--;
      } else if (next == ',' && depth == 0) {
        values.add(text.substring(start, i).strip());
        start = i + 1;
      }
    }
    values.add(text.substring(start).strip());
    return values.stream().distinct().toList();
  }

  private static IllegalArgumentException wrong(String entry, String mistake) {
    return new IllegalArgumentException(entry + ": " + mistake);
  }
}
