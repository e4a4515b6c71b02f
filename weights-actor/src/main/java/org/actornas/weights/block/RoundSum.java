package org.actornas.weights.block;

import java.util.SortedMap;
import java.util.TreeMap;
import org.actornas.protocol.weights.Bfloat16;
import org.actornas.protocol.weights.BlockSize;
import org.actornas.protocol.weights.Int4Quantizer;
import org.jspecify.annotations.Nullable;

/**
 * Averages the deltas that the workers of a round have made to one block. Without compression, the
 * result does not depend on the order in which the deltas arrive, because their sum is an integer.
 *
 * <p>The mean of k deltas that point in different directions is shorter than each of them. So each
 * row of the mean is stretched to the root mean square length of the deltas' rows, by a factor of
 * at most sqrt(k). A row that only one worker has changed, such as the embedding of a rare word, is
 * then divided by sqrt(k) instead of k.
 */
final class RoundSum {
  /** The integer that stands for 1. Sums up to 8e6 fit into a long. */
  private static final float ONE = 0x1p40f;

  private final int size;
  private final int columns;
  private long @Nullable [] sum;

  /** The sum of the compressed deltas, whose order matters to its last bits. */
  private float @Nullable [] coarse;

  /** The squared length of each row of each delta, by task. */
  private final SortedMap<Long, double[]> squares = new TreeMap<>();

  RoundSum(BlockSize size) {
    this.size = size.size();
    this.columns = size.rowLength();
  }

  int columns() {
    return columns;
  }

  /** Adds a task's {@linkplain Int4Quantizer compressed} delta, multiplied by a scale. */
  void addCompressed(long task, float[] packed, float scale) {
    if (coarse == null) {
      coarse = new float[size];
    }
    Int4Quantizer format = new Int4Quantizer(columns);
    double[] rows = new double[size / columns];
    for (int row = 0; row < rows.length; row++) {
      format.addRow(packed, row, scale, coarse);
      rows[row] = (double) scale * scale * format.square(packed, row);
    }
    squares.put(task, rows);
  }

  /**
   * Adds a task's delta, multiplied by a scale.
   *
   * @param packed the values, {@linkplain Bfloat16 packed}
   */
  void add(long task, float[] packed, float scale) {
    if (sum == null) {
      sum = new long[size];
    }
    double[] rows = new double[size / columns];
    for (int row = 0; row < rows.length; row++) {
      double square = 0;
      for (int i = row * columns; i < (row + 1) * columns; i++) {
        float value = scale * Bfloat16.at(packed, i);
        sum[i] += (long) (value * ONE);
        square += value * value;
      }
      rows[row] = square;
    }
    squares.put(task, rows);
  }

  /** Returns the stretched mean. Call this once, after the last delta. */
  float[] mean() {
    int count = squares.size();
    float[] mean = coarse == null ? new float[size] : coarse;
    if (sum != null) {
      for (int i = 0; i < size; i++) {
        mean[i] += (float) sum[i] / ONE;
      }
    }
    for (int from = 0; from < size; from += columns) {
      double ofSum = square(mean, from);
      double ofDeltas = 0;
      for (double[] rows : squares.values()) {
        ofDeltas += rows[from / columns];
      }
      float factor = (float) Math.sqrt((ofDeltas < ofSum ? ofDeltas / ofSum : 1) / count);
      for (int i = from; i < from + columns; i++) {
        mean[i] *= factor;
      }
    }
    return mean;
  }

  /** The squared length of a row. The faster order of the terms would change stored searches. */
  private double square(float[] values, int from) {
    double square = 0;
    int i = from;
    for (; coarse != null && i + 4 <= from + columns; i += 4) {
      square +=
          (values[i] * values[i] + values[i + 1] * values[i + 1])
              + (values[i + 2] * values[i + 2] + values[i + 3] * values[i + 3]);
    }
    for (; i < from + columns; i++) {
      square += values[i] * values[i];
    }
    return square;
  }
}
