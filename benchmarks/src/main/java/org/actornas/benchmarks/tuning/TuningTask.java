package org.actornas.benchmarks.tuning;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.actornas.protocol.architecture.JsonLiteral;
import org.actornas.protocol.architecture.SearchSpace;

/**
 * A problem whose results are known or cheap.
 *
 * @param name also tells this task from others in the saved results of Optuna
 * @param function gives the costs of some values, of which less is better
 * @param rows the costs of all rows of a table; empty for a function, whose lowest cost is 0
 */
record TuningTask(
    String name,
    SearchSpace space,
    Function<Map<String, Object>, double[]> function,
    List<double[]> rows) {

  int objectives() {
    return rows.isEmpty() ? 1 : rows.get(0).length;
  }

  /**
   * Reads a table with a column for each decision, then {@code reward} or {@code loss}.
   *
   * @param second the column of a second cost, or ""
   * @return empty if the table lacks this column
   */
  static Optional<TuningTask> table(Path file, String second) throws IOException {
    String name = String.valueOf(file.getFileName());
    List<List<String>> lines = cells(file);
    List<String> head = lines.isEmpty() ? List.of() : lines.get(0);
    int size = Math.max(head.indexOf("reward"), head.indexOf("loss"));
    if (size < 1) {
      throw new IOException(file + ": expected a column for each decision, then reward or loss");
    }
    if (!second.isEmpty() && !head.contains(second)) {
      return Optional.empty();
    }
    Map<List<String>, double[]> costs = new LinkedHashMap<>();
    for (List<String> line : lines.subList(1, lines.size())) {
      double cost = Double.parseDouble(line.get(size)) * (head.get(size).equals("loss") ? 1 : -1);
      costs.put(
          line.subList(0, size),
          second.isEmpty()
              ? new double[] {cost}
              : new double[] {cost, Double.parseDouble(line.get(head.indexOf(second)))});
    }
    SearchSpace space =
        new SearchSpace(
            IntStream.range(0, size)
                .mapToObj(
                    column ->
                        new SearchSpace.Decision(
                            head.get(column),
                            costs.keySet().stream()
                                .map(row -> row.get(column))
                                .distinct()
                                .map(TuningTask::choice)
                                .toList()))
                .toList());
    return Optional.of(
        new TuningTask(
            name.replaceFirst("\\.csv.*", "") + (second.isEmpty() ? "" : " with " + second),
            space,
            values ->
                Objects.requireNonNull(
                    costs.get(
                        space.names().stream()
                            .map(key -> String.valueOf(values.get(key)))
                            .toList()),
                    () -> file + " has no row " + values),
            List.copyOf(costs.values())));
  }

  static List<List<String>> cells(Path file) throws IOException {
    try (InputStream in =
        file.toString().endsWith(".gz")
            ? new GZIPInputStream(Files.newInputStream(file))
            : Files.newInputStream(file)) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isBlank())
          .map(line -> List.of(line.split(",", -1)))
          .toList();
    }
  }

  private static Object choice(String cell) {
    return JsonLiteral.number(new JsonLiteral(cell)).isPresent() ? new JsonLiteral(cell) : cell;
  }

  /**
   * The share of the table that is better than the best result, in %; of a function, the regret.
   */
  double shortfall(List<double[]> results) {
    double best = results.stream().mapToDouble(costs -> costs[0]).min().orElseThrow();
    return rows.isEmpty()
        ? best
        : 100.0 * rows.stream().filter(row -> row[0] < best).count() / rows.size();
  }

  /** The area that results dominate, up to the table's worst costs, in % of the whole table's. */
  double hypervolume(List<double[]> results) {
    return 100 * area(results) / area(rows);
  }

  private double area(List<double[]> points) {
    double right = rows.stream().mapToDouble(row -> row[0]).max().orElseThrow();
    double top = rows.stream().mapToDouble(row -> row[1]).max().orElseThrow();
    double area = 0;
    for (double[] point : points.stream().sorted(Arrays::compare).toList()) {
      area += (right - point[0]) * Math.max(0, top - point[1]);
      top = Math.min(top, point[1]);
    }
    return area;
  }
}
