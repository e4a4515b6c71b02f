package org.actornas.languagemodel.recipe.onestage;

import java.nio.FloatBuffer;
import java.util.stream.IntStream;
import org.actornas.languagemodel.ops.WeightSpec;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.WeightSet;

/**
 * Keeps second moments as the means of their rows and columns, as Adafactor does (Shazeer and
 * Stern, 2018). So they can travel with a cursor, however large the model is.
 */
final class FactoredMoments {
  private FactoredMoments() {}

  /** The number of means. */
  static int size(CellShape shape) {
    return shape.specs().stream().mapToInt(one -> one.rows() + one.columns()).sum();
  }

  static void write(CellShape shape, WeightSet moments, FloatBuffer means) {
    for (WeightSpec one : shape.specs()) {
      float[] values = moments.get(one.name()).values();
      float[] columns = new float[one.columns()];
      for (int from = 0; from < values.length; from += columns.length) {
        float sum = 0;
        for (int column = 0; column < columns.length; column++) {
          sum += values[from + column];
          columns[column] += values[from + column];
        }
        means.put(sum / columns.length);
      }
      for (float sum : columns) {
        means.put(sum / one.rows());
      }
    }
  }

  static WeightSet read(CellShape shape, FloatBuffer means) {
    return shape.collect(
        one -> {
          float[] rows = new float[one.rows()];
          float[] columns = new float[one.columns()];
          means.get(rows).get(columns);
          double mean =
              IntStream.range(0, rows.length).mapToDouble(row -> rows[row]).average().orElseThrow();
          float[] values = new float[rows.length * columns.length];
          for (int row = 0; mean > 0 && row < rows.length; row++) {
            float factor = (float) (rows[row] / mean);
            for (int column = 0; column < columns.length; column++) {
              values[row * columns.length + column] = factor * columns[column];
            }
          }
          return values;
        });
  }
}
