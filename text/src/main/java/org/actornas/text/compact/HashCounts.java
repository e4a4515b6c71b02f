package org.actornas.text.compact;

import java.util.Arrays;
import java.util.BitSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Counts how often some given hashes occur among many others. */
public final class HashCounts {
  private static final int FILTER_BITS = 22;

  private final long[] hashes;
  private final int[] counts;

  /** Spares most other hashes the binary search. */
  private final BitSet filter = new BitSet(1 << FILTER_BITS);

  public HashCounts(LongStream given) {
    hashes = given.sorted().distinct().toArray();
    counts = new int[hashes.length];
    LongStream.of(hashes).forEach(hash -> filter.set(slot(hash)));
  }

  private static int slot(long hash) {
    return (int) (hash >>> (Long.SIZE - FILTER_BITS));
  }

  private int indexOf(long hash) {
    return filter.get(slot(hash)) ? Arrays.binarySearch(hashes, hash) : -1;
  }

  public void count(long hash) {
    int at = indexOf(hash);
    if (at >= 0) {
      counts[at]++;
    }
  }

  /** Returns 0 for a hash that was not given. */
  public int countOf(long hash) {
    int at = indexOf(hash);
    return at < 0 ? 0 : counts[at];
  }

  /** The number of distinct hashes that were given. */
  public int size() {
    return hashes.length;
  }

  /** The number of given hashes that have occurred more often than this. */
  public long above(int count) {
    return IntStream.of(counts).filter(found -> found > count).count();
  }
}
