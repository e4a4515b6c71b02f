package org.actornas.protocol.weights;

import java.util.stream.IntStream;

/**
 * Packs the rows of a block into 4 bits per number. A row is cut into groups of {@value #GROUP}
 * numbers. A group has one float for its step, and then eight numbers in each float. A number is a
 * whole multiple of the step from -7 to 7, so its error is at most 1/14 of the group's largest.
 *
 * <p>No number has all four bits set. So no float is a NaN, whose bits a processor may change.
 *
 * @param columns the length of a row
 */
public record Int4Quantizer(int columns) {
  private static final int GROUP = 128;
  private static final int PER_FLOAT = 8;
  private static final int BITS = 4;
  private static final int MASK = 15;
  private static final int LARGEST = 7;

  /** The inverse of a smaller step could overflow, so such a group is all zeros. */
  private static final float SMALLEST_STEP = 1e-30f;

  /** A float of this size has no fraction, so adding it rounds a small number to its last bits. */
  private static final float ROUNDER = 0x1.8p23f;

  private static final float[] STEPS = {-7, -6, -5, -4, -3, -2, -1, 0, 1, 2, 3, 4, 5, 6, 7, 8};

  /** The sum of the squares of the two numbers in each byte. */
  private static final int[] SQUARES =
      IntStream.range(0, 1 << Byte.SIZE)
          .map(both -> square(both & MASK) + square(both >> BITS))
          .toArray();

  private static int square(int code) {
    return (code - LARGEST) * (code - LARGEST);
  }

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
      float step = largest(values, from, to) / LARGEST;
      float inverse = step < SMALLEST_STEP ? 0 : 1 / step;
      packed[at++] = step;
      int i = from;
      for (; i + PER_FLOAT <= to; i += PER_FLOAT) {
        int bits = 0;
        for (int j = 0; j < PER_FLOAT; j++) {
          bits |= code(values[i + j] * inverse) << (BITS * j);
        }
        packed[at++] = Float.intBitsToFloat(bits);
      }
      if (i < to) {
        int bits = 0;
        for (int j = 0; j < PER_FLOAT; j++) {
          bits |= (i + j < to ? code(values[i + j] * inverse) : LARGEST) << (BITS * j);
        }
        packed[at++] = Float.intBitsToFloat(bits);
      }
    }
  }

  /** Compares integers, which is faster. The bits of positive floats have their order. */
  private static float largest(float[] values, int from, int to) {
    int largest = magnitude(values[to - 1]);
    for (int i = from; i + 1 < to; i += 2) {
      largest = Math.max(largest, Math.max(magnitude(values[i]), magnitude(values[i + 1])));
    }
    return Float.intBitsToFloat(largest);
  }

  private static int magnitude(float value) {
    return Float.floatToRawIntBits(value) & Integer.MAX_VALUE;
  }

  private static int code(float steps) {
    return Float.floatToRawIntBits(steps + (ROUNDER + LARGEST)) & MASK;
  }

  /** Adds a multiple of a packed row to the same row of a block. */
  public void addRow(float[] packed, int row, float factor, float[] block) {
    int at = row * perRow();
    int end = (row + 1) * columns;
    float[] values = new float[MASK + 1];
    for (int from = row * columns; from < end; from += GROUP) {
      int to = Math.min(end, from + GROUP);
      float step = factor * packed[at++];
      for (int code = 0; code <= MASK; code++) {
        values[code] = step * STEPS[code];
      }
      int i = from;
      for (; i + PER_FLOAT <= to; i += PER_FLOAT) {
        int bits = Float.floatToRawIntBits(packed[at++]);
        for (int j = 0; j < PER_FLOAT; j++) {
          block[i + j] += values[(bits >>> (BITS * j)) & MASK];
        }
      }
      for (int bits = i < to ? Float.floatToRawIntBits(packed[at++]) : 0; i < to; i++) {
        block[i] += values[bits & MASK];
        bits >>>= BITS;
      }
    }
  }

  /** The squared length of a packed row. */
  public double square(float[] packed, int row) {
    int at = row * perRow();
    double square = 0;
    for (int from = 0; from < columns; from += GROUP) {
      double step = packed[at++];
      int squares = 0;
      for (int i = from; i < Math.min(columns, from + GROUP); i += PER_FLOAT) {
        int bits = Float.floatToRawIntBits(packed[at++]);
        for (int shift = 0; shift < Integer.SIZE; shift += Byte.SIZE) {
          squares += SQUARES[(bits >>> shift) & 0xFF];
        }
      }
      square += step * step * squares;
    }
    return square;
  }
}
