package org.actornas.api;

import java.util.AbstractMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** The choices of a trial, which remember the decisions that the evaluator has looked at. */
final class WatchedValues extends AbstractMap<String, @Nullable Object> {
  private final Map<String, @Nullable Object> values;
  private final Set<Object> read = ConcurrentHashMap.newKeySet();

  /**
   * @param values an unmodifiable map
   */
  WatchedValues(Map<String, @Nullable Object> values) {
    this.values = values;
  }

  boolean hasRead(String decision) {
    return read.contains(decision);
  }

  @Override
  public @Nullable Object get(Object decision) {
    read.add(decision);
    return values.get(decision);
  }

  @Override
  public boolean containsKey(Object decision) {
    read.add(decision);
    return values.containsKey(decision);
  }

  @Override
  public Set<Entry<String, @Nullable Object>> entrySet() {
    read.addAll(values.keySet());
    return values.entrySet();
  }
}
