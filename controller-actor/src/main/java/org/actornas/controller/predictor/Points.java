package org.actornas.controller.predictor;

import java.util.List;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.Levels;
import org.actornas.protocol.architecture.SearchSpace;

/**
 * Architectures as coordinates. An ordered decision gives its position, and any other its level. So
 * the squared difference of two coordinates, cut off at 1, is a distance for both kinds.
 *
 * @param columns the coordinates of n architectures for D decisions, [D, n]
 */
@SuppressWarnings("ArrayRecordComponent")
public record Points(double[][] columns) {

  public static Points of(SearchSpace space, List<Architecture> architectures) {
    double[][] columns = new double[space.size()][architectures.size()];
    for (int i = 0; i < architectures.size(); i++) {
      int[] values = architectures.get(i).decisions();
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
