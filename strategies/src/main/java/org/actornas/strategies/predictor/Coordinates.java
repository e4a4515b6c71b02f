package org.actornas.strategies.predictor;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.function.DoubleUnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.actornas.analysis.gaussian.Kernel;
import org.actornas.analysis.gaussian.Points;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.Levels;
import org.actornas.protocol.architecture.SearchSpace;

/**
 * Turns architectures into {@link Points}. Decisions that list the same choices, such as the layers
 * of a network, also give totals, so that what is good in one layer is expected to be good in the
 * others.
 */
public final class Coordinates {

  private static final int SMALLEST_GROUP = 3;
  private static final int MOST_COUNTED_CHOICES = 16;

  private final SearchSpace space;
  private final List<Total> totals = new ArrayList<>();

  /** The mean of a term over the coordinates of some decisions. */
  private record Total(List<Integer> steps, DoubleUnaryOperator term) {}

  public Coordinates(SearchSpace space) {
    this.space = space;
    IntStream.range(0, space.size())
        .filter(step -> space.decisions().get(step).range().isEmpty())
        .boxed()
        .collect(
            Collectors.groupingBy(
                step -> space.decisions().get(step).choices(),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .filter(group -> group.size() >= SMALLEST_GROUP)
        .forEach(this::addTotals);
  }

  private void addTotals(List<Integer> group) {
    Levels levels = space.levels(group.get(0));
    if (levels.isOrdered()) {
      totals.add(new Total(group, position -> position));
    } else if (levels.count() <= MOST_COUNTED_CHOICES) {
      IntStream.range(0, levels.count())
          .forEach(choice -> totals.add(new Total(group, level -> level == choice ? 1 : 0)));
    }
  }

  /**
   * The {@linkplain Kernel weight} that each coordinate is expected to have. The more decisions
   * there are, the less each one matters (Hvarfner et al., 2024).
   */
  public double[] usualWeights() {
    return DoubleStream.concat(
            IntStream.range(0, space.size())
                .mapToDouble(step -> space.levels(step).isOrdered() ? 10 : 0.5),
            totals.stream().mapToDouble(total -> 1.5 * total.steps.size()))
        .map(weight -> weight / space.size())
        .toArray();
  }

  public Points of(List<Architecture> architectures) {
    double[][] columns = new double[space.size() + totals.size()][architectures.size()];
    List<int[]> levels = architectures.stream().map(Architecture::decisions).toList();
    System.arraycopy(Points.of(space, levels).columns(), 0, columns, 0, space.size());
    for (int i = 0; i < architectures.size(); i++) {
      boolean[] active = space.active(levels.get(i));
      int column = space.size();
      for (Total total : totals) {
        for (int step : total.steps) {
          columns[column][i] +=
              active[step] ? total.term.applyAsDouble(columns[step][i]) / total.steps.size() : 0;
        }
        column++;
      }
    }
    return new Points(columns);
  }
}
