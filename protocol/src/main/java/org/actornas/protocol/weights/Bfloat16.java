package org.actornas.protocol.weights;

import java.util.List;

/**
 * Packs numbers into 16 bits each, two in a float, so that they take half the bytes on the network.
 * The format is bfloat16: it has the range of a float, and eight significant bits.
 */
public final class Bfloat16 {
  private static final int HIGH = 0xFFFF_0000;

  private Bfloat16() {}

  /** The number of floats that hold this many packed numbers. */
  public static int packedLength(int count) {
    return count / 2 + count % 2;
  }

  /** Rounds finite numbers to the nearest 16-bit number, and packs them. */
  public static float[] pack(float[] values) {
    float[] packed = new float[packedLength(values.length)];
    for (int i = 0; i < values.length; i += 2) {
      int second = i + 1 < values.length ? rounded(values[i + 1]) : 0;
      packed[i / 2] = Float.intBitsToFloat(rounded(values[i]) | (second >>> Short.SIZE));
    }
    return packed;
  }

  /** Returns the mean of equally long packed arrays, packed again. */
  public static float[] mean(List<float[]> all) {
    float[] high = new float[all.get(0).length];
    float[] low = new float[high.length];
    for (float[] packed : all) {
      for (int i = 0; i < high.length; i++) {
        int bits = Float.floatToRawIntBits(packed[i]);
        high[i] += Float.intBitsToFloat(bits & HIGH);
        low[i] += Float.intBitsToFloat(bits << Short.SIZE);
      }
    }
    float share = 1f / all.size();
    for (int i = 0; i < high.length; i++) {
      high[i] =
          Float.intBitsToFloat(rounded(share * high[i]) | (rounded(share * low[i]) >>> Short.SIZE));
    }
    return high;
  }

  /** Rounds a tie to the even neighbour, so that sums have no bias. */
  private static int rounded(float value) {
    int bits = Float.floatToRawIntBits(value);
    return (bits + 0x7FFF + ((bits >>> Short.SIZE) & 1)) & HIGH;
  }

  /** Fills an array with the packed numbers from an index on. */
  public static void unpack(float[] packed, int from, float[] values) {
    int odd = from & 1;
    values[0] = at(packed, from);
    for (int pair = 0; pair < (values.length - odd) / 2; pair++) {
      int bits = Float.floatToRawIntBits(packed[(from + odd) / 2 + pair]);
      values[odd + 2 * pair] = Float.intBitsToFloat(bits & HIGH);
      values[odd + 2 * pair + 1] = Float.intBitsToFloat(bits << Short.SIZE);
    }
    values[values.length - 1] = at(packed, from + values.length - 1);
  }

  /** Returns one of the packed numbers. */
  public static float at(float[] packed, int index) {
    int bits = Float.floatToRawIntBits(packed[index >> 1]);
    return Float.intBitsToFloat((bits << ((index & 1) * Short.SIZE)) & HIGH);
  }
}
