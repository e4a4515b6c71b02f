package org.actornas.text.subword;

import java.util.SplittableRandom;

/** Generates texts of any script, with the runs and neighbours at which a tokenizer may fail. */
public final class AnyText {
  /** Ranges of code points, whose ends lie on both sides of each border between kinds. */
  private static final int[][] RANGES = {
    {' ', ' '},
    {' ', ' '},
    {'\n', '\n'},
    {'\t', '\r'},
    {'a', 'c'},
    {'a', 'c'},
    {'0', '9'},
    {1, 0x7F},
    {0x80, 0xC1},
    {0x300, 0x44F},
    {0x1FFE, 0x2001},
    {0x2028, 0x2029},
    {0x206E, 0x2071},
    {0x2FFF, 0x3001},
    {0x303E, 0x3041},
    {0x4E00, 0x4E08},
    {0xD7FE, 0xD7FF},
    {0xFEFF, 0xFF01},
    {0xFF1F, 0xFF22},
    {0x1F600, 0x1F603},
    {0x10000, 0x10FFFF}
  };

  private AnyText() {}

  public static String of(long seed, int runs) {
    SplittableRandom random = new SplittableRandom(seed);
    StringBuilder text = new StringBuilder();
    for (int run = 0; run < runs; run++) {
      int[] range = RANGES[random.nextInt(RANGES.length)];
      int length = 1 + random.nextInt(random.nextInt(20) == 0 ? 140 : 4);
      random.ints(length, range[0], range[1] + 1).forEach(text::appendCodePoint);
    }
    return text.toString();
  }
}
