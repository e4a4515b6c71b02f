package org.actornas.analysis.gaussian;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.Levels;
import org.actornas.protocol.architecture.SearchSpace;

/**
 * Architectures as coordinates. A difference counts as at most 1, so all choices without an order
 * are equally far apart.
 *
 * @param columns D coordinates of n architectures, [D, n]
 */
@SuppressWarnings("ArrayRecordComponent")
public record Points(double[][] columns) {

  /**
   * An ordered decision gives its position, or the middle if it is inactive. Any other gives its
   * level.
   */
  public static Points of(SearchSpace space, List<int[]> all) {
    double[][] columns = new double[space.size()][all.size()];
    for (int i = 0; i < all.size(); i++) {
      int[] values = all.get(i);
      boolean[] active = space.active(values);
      for (int step = 0; step < values.length; step++) {
        Levels levels = space.levels(step);
        if (levels.isOrdered()) {
          columns[step][i] = active[step] ? levels.position(values[step]) : 0.5;
        } else {
          columns[step][i] = active[step] ? values[step] : -1;
        }
      }
    }
    return new Points(columns);
  }

  /** Returns the points with one more coordinate. */
  public Points with(IntToDoubleFunction coordinate) {
    double[][] more = Arrays.copyOf(columns, columns.length + 1);
    more[columns.length] = IntStream.range(0, size()).mapToDouble(coordinate).toArray();
    return new Points(more);
  }

  public int size() {
    return columns[0].length;
  }

  /** The weighted, squared distances from one of these points to the first others, [count]. */
  double[] distances(int index, Points others, int count, double[] weights) {
    double[] sums = new double[count];
    for (int step = 0; step < columns.length; step++) {
      double own = columns[step][index];
      double weight = weights[step];
      double[] column = others.columns[step];
      for (int i = 0; i < count; i++) {
        sums[i] += weight * Math.min(1.0, (column[i] - own) * (column[i] - own));
      }
    }
    return sums;
  }
}
