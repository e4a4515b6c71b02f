package org.actornas.benchmarks.tuning;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import org.actornas.protocol.architecture.SearchSpace;
import org.hipparchus.analysis.UnivariateFunction;
import org.hipparchus.analysis.interpolation.LinearInterpolator;
import org.hipparchus.util.MathArrays;

/**
 * Recorded learning curves. If the rows are no grid, each decision is the rank of its value, and a
 * trial gets the nearest row.
 */
final class CurveTable {
  private static final String LOSS = "loss@";

  private final double[] epochs;
  private final double[][] losses;

  /** The values that a tuner proposes for each row. */
  private final double[][] places;

  private final boolean isGrid;
  private final SearchSpace space;

  /** Reads a table with a column for each decision, and then columns such as {@code loss@3}. */
  CurveTable(Path file) throws IOException {
    List<List<String>> lines = TuningTask.cells(file);
    epochs =
        lines.get(0).stream()
            .filter(name -> name.startsWith(LOSS))
            .mapToDouble(name -> Double.parseDouble(name.substring(LOSS.length())))
            .toArray();
    if (epochs.length < 2) {
      throw new IOException(
          file + ": expected a column for each decision, then loss@1, loss@2 and so on");
    }
    int size = lines.get(0).size() - epochs.length;
    List<double[]> rows =
        lines.stream()
            .skip(1)
            .map(
                line ->
                    line.stream()
                        .mapToDouble(
                            cell -> cell.contains("n") ? Double.NaN : Double.parseDouble(cell))
                        .toArray())
            .toList();
    losses =
        rows.stream()
            .map(row -> Arrays.copyOfRange(row, size, row.length))
            .toArray(double[][]::new);
    List<double[]> values =
        IntStream.range(0, size)
            .mapToObj(i -> rows.stream().mapToDouble(row -> row[i]).distinct().sorted().toArray())
            .toList();
    isGrid =
        values.stream().mapToDouble(all -> all.length).reduce(1, (a, b) -> a * b) == rows.size();
    places =
        rows.stream()
            .map(
                row ->
                    IntStream.range(0, size)
                        .mapToDouble(
                            i ->
                                isGrid
                                    ? row[i]
                                    : (double) Arrays.binarySearch(values.get(i), row[i])
                                        / values.get(i).length)
                        .toArray())
            .toArray(double[][]::new);
    space =
        new SearchSpace(
            IntStream.range(0, size)
                .mapToObj(
                    i ->
                        isGrid
                            ? new SearchSpace.Decision(
                                "x" + i,
                                Arrays.stream(values.get(i))
                                    .<Object>mapToObj(Double::valueOf)
                                    .toList())
                            : TestFunctions.real("x" + i, 0, 1))
                .toList());
  }

  boolean isGrid() {
    return isGrid;
  }

  /** The task of finding the lowest final loss. Its cost is the regret. */
  TuningTask task() {
    double best = finals().filter(Double::isFinite).min().orElseThrow();
    return new TuningTask(
        "",
        space,
        values -> new double[] {losses[nearest(values, new BitSet())][epochs.length - 1] - best},
        List.of());
  }

  private DoubleStream finals() {
    return Arrays.stream(losses).mapToDouble(row -> row[row.length - 1]);
  }

  private int nearest(Map<String, Object> values, BitSet used) {
    double[] place =
        space.names().stream().mapToDouble(name -> TestFunctions.get(values, name)).toArray();
    return IntStream.range(0, places.length)
        .filter(row -> isGrid || !used.get(row))
        .boxed()
        .min(Comparator.comparingDouble(row -> MathArrays.distance(place, places[row])))
        .orElseThrow();
  }

  /**
   * Searches with early stopping. Returns the share of the table that beats the winner after each
   * budget of epochs, in %.
   */
  double[] shares(Tuner tuner, int... budgets) throws IOException {
    double[] shares = new double[budgets.length];
    Arrays.fill(shares, 100);
    BitSet used = new BitSet();
    double last = epochs[epochs.length - 1];
    for (int trial = 0, spent = 0; spent < budgets[budgets.length - 1]; trial++) {
      int row = nearest(tuner.ask(), used);
      UnivariateFunction curve = new LinearInterpolator().interpolate(epochs, losses[row]);
      int epoch = 1;
      while (epoch < last
          && !Double.isNaN(curve.value(epoch))
          && !tuner.stops(trial, epoch, curve.value(epoch))) {
        epoch++;
      }
      spent += used.get(row) ? 1 : epoch; // Optuna repeats rows, which a user would look up
      used.set(row);
      double loss = losses[row][epochs.length - 1];
      if (Double.isNaN(curve.value(epoch))) {
        tuner.tell(trial, new double[] {Double.NaN});
      } else if (epoch == last) {
        tuner.tell(trial, new double[] {loss});
        double share = 100.0 * finals().filter(other -> other < loss).count() / losses.length;
        for (int i = 0; i < budgets.length; i++) {
          shares[i] = spent <= budgets[i] ? Math.min(shares[i], share) : shares[i];
        }
      }
    }
    return shares;
  }
}
