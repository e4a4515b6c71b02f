package org.actornas.text.compact;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntConsumer;

/**
 * A growing sequence of numbers that are not negative. Each byte holds 7 bits of a number, so a
 * word's number needs about two bytes. Growing copies nothing. A text is held in this form until
 * its length and its vocabulary are known.
 */
public final class PackedNumbers {
  private static final int BLOCK = 1 << 16;
  private static final int BITS = 7;
  private static final int CONTINUED = 1 << BITS;

  private final List<byte[]> blocks = new ArrayList<>();
  private byte[] last = new byte[0];
  private int used;
  private int size;

  public void add(int number) {
    int rest = number;
    for (; rest >= CONTINUED; rest >>>= BITS) {
      put(rest | CONTINUED);
    }
    put(rest);
    size++;
  }

  private void put(int bits) {
    if (used == last.length) {
      last = new byte[BLOCK];
      blocks.add(last);
      used = 0;
    }
    last[used++] = (byte) bits;
  }

  public int size() {
    return size;
  }

  public void forEach(IntConsumer action) {
    int number = 0;
    int shift = 0;
    for (int index = 0; index < blocks.size(); index++) {
      byte[] block = blocks.get(index);
      int end = index == blocks.size() - 1 ? used : BLOCK;
      for (int i = 0; i < end; i++) {
        number |= (block[i] & (CONTINUED - 1)) << shift;
        shift += BITS;
        if ((block[i] & CONTINUED) == 0) {
          action.accept(number);
          number = 0;
          shift = 0;
        }
      }
    }
  }
}
