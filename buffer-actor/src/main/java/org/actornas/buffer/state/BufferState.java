package org.actornas.buffer.state;

import java.util.ArrayList;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.buffer.BufferSnapshot;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.random.CounterRandom.Purpose;

/**
 * The content of the memory buffer: up to {@code capacity} architectures that the controller has
 * sampled. Immutable.
 *
 * <table>
 *   <caption>What happens to the n architectures of an epoch</caption>
 *   <tr><th>entries before</th><th>effect</th></tr>
 *   <tr><td>at most capacity - n</td><td>all are appended</td></tr>
 *   <tr><td>more, but less than capacity</td><td>some are appended until the buffer is full; each
 *       of the others replaces a different random entry</td></tr>
 *   <tr><td>capacity</td><td>each replaces a different random entry; if n is larger than capacity,
 *       the last ones are left out</td></tr>
 *   <tr><td>any, if the epoch was stored before</td><td>nothing</td></tr>
 * </table>
 */
public final class BufferState {
  private final int capacity;
  private final CounterRandom random;
  private final List<Architecture> entries;
  private final int lastEpoch;

  private BufferState(
      int capacity, CounterRandom random, List<Architecture> entries, int lastEpoch) {
    this.capacity = capacity;
    this.random = random;
    this.entries = entries;
    this.lastEpoch = lastEpoch;
  }

  /**
   * An empty buffer.
   *
   * @param capacity the maximum number of entries, at least 1
   * @param random the source of random numbers that selects which entries to replace or sample
   */
  public static BufferState empty(int capacity, CounterRandom random) {
    return new BufferState(capacity, random, List.of(), 0);
  }

  /**
   * Returns a buffer like this one, but with the content of a snapshot.
   *
   * @throws IllegalArgumentException if the snapshot has more entries than this buffer can hold
   */
  public BufferState with(BufferSnapshot snapshot) {
    if (snapshot.entries().size() > capacity) {
      throw new IllegalArgumentException(
          "%d entries in a buffer of %d".formatted(snapshot.entries().size(), capacity));
    }
    return new BufferState(capacity, random, snapshot.entries(), snapshot.lastEpoch());
  }

  public BufferSnapshot snapshot() {
    return new BufferSnapshot(lastEpoch, entries);
  }

  public int size() {
    return entries.size();
  }

  /**
   * Returns a copy of this buffer with an epoch's architectures added. A second call for the same
   * epoch changes nothing.
   */
  public BufferState store(int epoch, List<Architecture> architectures) {
    if (epoch <= lastEpoch && size() > 0) { // an empty buffer also takes those of epoch 0
      return this;
    }
    int room = Math.min(capacity - size(), architectures.size());
    int replaced = Math.min(architectures.size() - room, size());
    List<Architecture> next = new ArrayList<>(entries);
    next.addAll(architectures.subList(0, room));
    int stored = room;
    for (int slot : choose(replaced, random.at(Purpose.BUFFER_REPLACEMENT, epoch))) {
      next.set(slot, architectures.get(stored++));
    }
    return new BufferState(capacity, random, List.copyOf(next), epoch);
  }

  /**
   * Samples entries without replacement. Returns all entries in random order if the buffer has
   * fewer than {@code count}.
   *
   * @param counter a number that seeds the sampling
   * @param count the number of entries to sample, at least 0
   */
  public List<Architecture> sample(long counter, int count) {
    if (count < 0) {
      throw new IllegalArgumentException("can't sample " + count + " entries");
    }
    int[] slots = choose(Math.min(count, size()), random.at(Purpose.BUFFER_SAMPLE, counter));
    return IntStream.of(slots).mapToObj(entries::get).toList();
  }

  /** Returns {@code count} different random slots. */
  private int[] choose(int count, RandomGenerator draws) {
    int[] slots = IntStream.range(0, size()).toArray();
    int[] chosen = new int[count];
    for (int i = 0; i < count; i++) {
      int other = i + draws.nextInt(slots.length - i);
      chosen[i] = slots[other];
      slots[other] = slots[i];
    }
    return chosen;
  }
}
