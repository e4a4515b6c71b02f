package org.actornas.protocol.weights;

/**
 * Packs the rows of a block into 4 bits per number. A row is cut into groups of {@value #GROUP}
 * numbers. A group has one float for its step, and then eight numbers in each float. A number is a
 * whole multiple of the step from -7 to 7, so its error is at most 1/14 of the group's largest.
 *
 * <p>No number has all four bits set. So no float is a NaN, whose bits a processor may change.
 *
 * @param columns the length of a row
 */
public record QuarterFloats(int columns) {
  private static final int GROUP = 128;
  private static final int PER_FLOAT = 8;
  private static final int BITS = 4;
  private static final int MASK = 15;
  private static final int LARGEST = 7;

  /** The inverse of a smaller step could overflow, so such a group is all zeros. */
  private static final float SMALLEST_STEP = 1e-30f;

  private int perRow() {
    return (columns - 1) / GROUP + (columns - 1) / PER_FLOAT + 2;
  }

  /** The number of floats that hold a block of this many numbers. */
  public long packedLength(int count) {
    return (long) (count / columns) * perRow();
  }

  /** Packs the finite numbers in {@code values}, which are one row of a block. */
  public void packRow(float[] values, float[] packed, int row) {
    int at = row * perRow();
    for (int from = 0; from < columns; from += GROUP) {
      int to = Math.min(columns, from + GROUP);
      int largest = 0; // the bits of positive floats have the order of their values
      for (int i = from; i < to; i++) {
        largest = Math.max(largest, Float.floatToRawIntBits(values[i]) & Integer.MAX_VALUE);
      }
      float step = Float.intBitsToFloat(largest) / LARGEST;
      float inverse = step < SMALLEST_STEP ? 0 : 1 / step;
      packed[at++] = step;
      for (int i = from; i < to; i += PER_FLOAT) {
        int bits = 0;
        if (to - i >= PER_FLOAT) { // a loop of constant length is unrolled, and twice as fast
          for (int j = 0; j < PER_FLOAT; j++) {
            bits |= code(values[i + j] * inverse) << (BITS * j);
          }
        } else {
          for (int j = 0; j < to - i; j++) {
            bits |= code(values[i + j] * inverse) << (BITS * j);
          }
        }
        packed[at++] = Float.intBitsToFloat(bits);
      }
    }
  }

  private static int code(float steps) {
    return (int) (steps + (LARGEST + 0.5f));
  }

  /**
   * Adds a multiple of a packed row to the same row of a block.
   *
   * @return the squared length of what was added
   */
  public double addRow(float[] packed, int row, float factor, float[] block) {
    int at = row * perRow();
    int end = (row + 1) * columns;
    double square = 0;
    for (int from = row * columns; from < end; from += GROUP) {
      int to = Math.min(end, from + GROUP);
      float step = factor * packed[at++];
      int squares = 0;
      for (int i = from; i < to; i += PER_FLOAT) {
        int bits = Float.floatToRawIntBits(packed[at++]);
        if (to - i >= PER_FLOAT) {
          for (int j = 0; j < PER_FLOAT; j++) {
            squares += add(bits >>> (BITS * j), step, block, i + j);
          }
        } else {
          for (int j = 0; j < to - i; j++) {
            squares += add(bits >>> (BITS * j), step, block, i + j);
          }
        }
      }
      square += (double) step * step * squares;
    }
    return square;
  }

  private static int add(int bits, float step, float[] block, int index) {
    int steps = (bits & MASK) - LARGEST;
    block[index] += step * steps;
    return steps * steps;
  }
}
