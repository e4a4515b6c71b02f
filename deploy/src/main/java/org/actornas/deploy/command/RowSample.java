package org.actornas.deploy.command;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;

/**
 * A uniform sample of rows that fits into the heap. Two columns of one file give the same places,
 * except that the longer one may have only a part of them.
 */
final class RowSample<T> {
  static final int MOST_ROWS = 50_000;

  /** A character takes two bytes, and a command holds up to five columns. */
  private static final int HEAP_PER_CHARACTER = 16;

  private static final double THINNING = 0.8;

  private final long mostCharacters;
  private final Random random = new Random(0);
  private final List<Long> places = new ArrayList<>();
  private final Map<Long, T> rows = new TreeMap<>();
  private final Map<Long, Integer> lengths = new HashMap<>();
  private long seen;
  private long characters;
  private double share = 1;

  RowSample() {
    this(Runtime.getRuntime().maxMemory() / HEAP_PER_CHARACTER);
  }

  RowSample(long mostCharacters) {
    this.mostCharacters = mostCharacters;
  }

  void add(T row, int length) {
    long place = seen++;
    if (place < MOST_ROWS) {
      places.add(place);
    } else {
      long slot = random.nextLong(seen);
      if (slot >= MOST_ROWS) {
        return;
      }
      remove(places.set((int) slot, place));
    }
    if (isKept(place)) {
      rows.put(place, row);
      lengths.put(place, length);
      characters += length;
    }
    while (characters > mostCharacters) {
      share *= THINNING;
      rows.keySet().stream().filter(own -> !isKept(own)).toList().forEach(this::remove);
    }
  }

  /** Returns the rows by their places in the file, in its order. */
  Map<Long, T> rows() {
    return Collections.unmodifiableMap(rows);
  }

  private boolean isKept(long place) {
    return new SplittableRandom(place).nextDouble() < share;
  }

  private void remove(long place) {
    rows.remove(place);
    characters -= Objects.requireNonNullElse(lengths.remove(place), 0);
  }
}
