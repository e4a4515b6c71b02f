package org.actornas.languagemodel.training.model;

import java.util.Arrays;
import org.tensorflow.ndarray.Shape;

/**
 * An array of any rank.
 *
 * @param shape its dimensions
 * @param values the elements in row-major order; do not change the array
 */
@SuppressWarnings("ArrayRecordComponent") // read-only by convention, to avoid copies
public record FloatArray(int[] shape, float[] values) {
  public FloatArray {
    if (size(shape) != values.length) {
      throw new IllegalArgumentException(
          "shape %s does not hold %d values".formatted(Arrays.toString(shape), values.length));
    }
  }

  /** The number of values in an array of this shape. */
  public static long size(int[] shape) {
    return Arrays.stream(shape).asLongStream().reduce(1, Math::multiplyExact);
  }

  public Shape tensorShape() {
    return tensorShape(shape);
  }

  static Shape tensorShape(int[] dimensions) {
    return Shape.of(Arrays.stream(dimensions).asLongStream().toArray());
  }

  /** Compares shapes and values exactly. */
  @Override
  public boolean equals(Object other) {
    return other instanceof FloatArray that
        && Arrays.equals(shape, that.shape)
        && Arrays.equals(values, that.values);
  }

  @Override
  public int hashCode() {
    return 31 * Arrays.hashCode(shape) + Arrays.hashCode(values);
  }

  @Override
  public String toString() {
    return "float32" + Arrays.toString(shape);
  }
}
