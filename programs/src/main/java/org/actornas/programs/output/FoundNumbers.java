package org.actornas.programs.output;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;

/** The numbers of a line, and the places of those that may count. */
record FoundNumbers(Map<String, Double> values, Map<String, SourceLine> sources) {
  FoundNumbers() {
    this(new LinkedHashMap<>(), new HashMap<>());
  }

  void put(String name, double value, SourceLine source) {
    values.put(name, value);
    sources.put(name, source);
  }

  void putAll(FoundNumbers other) {
    values.putAll(other.values);
    sources.putAll(other.sources);
  }
}
