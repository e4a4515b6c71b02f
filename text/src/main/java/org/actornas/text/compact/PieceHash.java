package org.actornas.text.compact;

import java.util.stream.LongStream;

/** The rolling hash of the last {@value #LENGTH} bytes of a text. */
public final class PieceHash {
  public static final int LENGTH = 50;
  public static final long BASE = 0x9E3779B97F4A7C15L;

  private static final long OLDEST =
      LongStream.range(0, LENGTH).reduce(1, (power, any) -> power * BASE);

  private final byte[] piece = new byte[LENGTH];
  private int at;
  private long hash;

  /** Appends a byte, and returns the hash. */
  public long add(byte next) {
    hash = (hash - piece[at] * OLDEST + next) * BASE;
    piece[at] = next;
    at = at + 1 == LENGTH ? 0 : at + 1;
    return hash;
  }
}
