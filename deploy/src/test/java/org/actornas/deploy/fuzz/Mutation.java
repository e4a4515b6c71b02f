package org.actornas.deploy.fuzz;

import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;

/** Damages bytes in the ways that disks, networks and attackers do. */
final class Mutation {
  /** Extreme lengths and counts, encoded as protobuf varints and as 32-bit integers. */
  private static final List<byte[]> NUMBERS =
      List.of("00", "7f", "8001", "ffffffff07", "ffffffffffffffffff01", "ffffff7f", "00000080")
          .stream()
          .map(HexFormat.of()::parseHex)
          .toList();

  private static final int LONGEST_NOISE = 64;

  private final Random random;

  Mutation(long seed) {
    this.random = new Random(seed);
  }

  /**
   * Returns a copy of {@code bytes} with one to four mutations.
   *
   * @param other a second sample, parts of which may be spliced in
   */
  byte[] of(byte[] bytes, byte[] other) {
    byte[] mutated = bytes;
    for (int times = 1 + random.nextInt(4); times > 0; times--) {
      mutated = once(mutated, other);
    }
    return mutated;
  }

  private byte[] once(byte[] bytes, byte[] other) {
    int at = position(bytes);
    return switch (random.nextInt(10)) {
      case 0, 1, 2 -> overwritten(bytes, at, flipped(bytes, at));
      case 3 -> overwritten(bytes, at, new byte[] {(byte) random.nextInt()});
      case 4 -> Arrays.copyOf(bytes, at);
      case 5 -> joined(bytes, bytes.length, noise(), 0);
      case 6 -> joined(bytes, at, other, position(other));
      case 7 -> joined(bytes, at, bytes, random.nextInt(at + 1)); // duplicates a range
      case 8 -> overwritten(bytes, at, NUMBERS.get(random.nextInt(NUMBERS.size())));
      default -> noise();
    };
  }

  /** A position in the bytes or at their end. */
  private int position(byte[] bytes) {
    return random.nextInt(bytes.length + 1);
  }

  private byte[] flipped(byte[] bytes, int at) {
    byte old = at < bytes.length ? bytes[at] : 0;
    return new byte[] {(byte) (old ^ (1 << random.nextInt(Byte.SIZE)))};
  }

  private static byte[] overwritten(byte[] bytes, int at, byte[] with) {
    byte[] head = joined(bytes, at, with, 0);
    return joined(head, head.length, bytes, Math.min(bytes.length, head.length));
  }

  /** Joins a prefix of {@code head} and a suffix of {@code tail}. */
  private static byte[] joined(byte[] head, int end, byte[] tail, int begin) {
    byte[] both = Arrays.copyOf(head, end + tail.length - begin);
    System.arraycopy(tail, begin, both, end, tail.length - begin);
    return both;
  }

  private byte[] noise() {
    byte[] noise = new byte[random.nextInt(LONGEST_NOISE + 1)];
    random.nextBytes(noise);
    return noise;
  }
}
