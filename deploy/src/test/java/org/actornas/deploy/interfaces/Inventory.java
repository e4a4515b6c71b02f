package org.actornas.deploy.interfaces;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** The listed interfaces and those that the program has. Each is a line of words. */
final class Inventory {
  /** The start of names that the user chooses, such as decisions. The list has a star for them. */
  static final String USERS = "my_";

  private final Set<String> listed;
  private final Set<String> found = new TreeSet<>();

  Inventory(Collection<String> listed) {
    this.listed = new TreeSet<>(listed);
  }

  /** Records an interface of the program, which must be in the list. */
  void add(String... words) {
    found.add(String.join(" ", words));
  }

  /** Records something that the program has, but promises only if it is in the list. */
  void addIfListed(String... words) {
    if (listed.contains(String.join(" ", words))) {
      add(words);
    }
  }

  /** Records all keys of a JSON value, with nested keys written as {@code workers[].lease.task}. */
  void addKeys(String owner, JsonNode value) {
    addKeys(owner, "", value);
  }

  private void addKeys(String owner, String path, JsonNode value) {
    if (value.isArray()) {
      value.forEach(element -> addKeys(owner, path + "[]", element));
    }
    for (Map.Entry<String, JsonNode> entry : value.properties()) {
      String name = entry.getKey().startsWith(USERS) ? "*" : entry.getKey();
      String key = path.isEmpty() ? name : path + "." + name;
      add(owner, key);
      addKeys(owner, key, entry.getValue());
    }
  }

  /** Returns the rest of each listed line that begins with these words. */
  List<String> listed(String words) {
    return listed.stream()
        .filter(line -> line.startsWith(words + " "))
        .map(line -> line.substring(words.length() + 1))
        .toList();
  }

  List<String> lost() {
    return listed.stream().filter(line -> !found.contains(line)).toList();
  }

  List<String> unlisted() {
    return found.stream().filter(line -> !listed.contains(line)).toList();
  }
}
