package org.actornas.programs.supernet;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.ResultTable;
import org.actornas.protocol.trial.NumberText;
import org.jspecify.annotations.Nullable;

/** The table of the models that a {@link Caller} returns. Costs are shares of the first row's. */
final class ModelTable {
  static final String FLOPS = "flops";
  static final String PARAMETERS = "parameters";
  static final String LATENCY = "latency, ms";
  private static final Map<String, String> COSTS =
      Map.of(FLOPS, "FLOPs", PARAMETERS, PARAMETERS, LATENCY, LATENCY);

  private final List<String> columns;
  private final List<List<String>> rows = new ArrayList<>();
  private Map<String, Double> first = Map.of();

  ModelTable(Collection<String> numbers) {
    columns = numbers.stream().sorted(Comparator.comparing(COSTS::containsKey)).toList();
  }

  void add(String model, Map<String, Double> numbers, String folder) {
    first = rows.isEmpty() ? numbers : first;
    rows.add(row(model, columns.stream().map(name -> cell(name, numbers)), folder));
  }

  private String cell(String name, Map<String, Double> numbers) {
    return COSTS.containsKey(name)
        ? cost(numbers.getOrDefault(name, Double.NaN), first.getOrDefault(name, 0.0))
        : number(numbers.get(name));
  }

  ResultTable named(String id, String title, String note, Optional<Integer> latencyRows) {
    String batch = latencyRows.map(" Latency is for a batch of %d."::formatted).orElse("");
    Stream<String> headings = columns.stream().map(name -> COSTS.getOrDefault(name, name));
    return new ResultTable(
        id, title, note + "FLOPs are per row." + batch, row("model", headings, "folder"), rows);
  }

  static List<String> row(String first, Stream<String> middle, String... last) {
    return Stream.of(Stream.of(first), middle, Stream.of(last)).flatMap(cells -> cells).toList();
  }

  static String number(@Nullable Double value) {
    return value == null ? "-" : NumberText.fourDigits(value);
  }

  /** Writes a value with three digits and its share, as in {@code 1.53M (46%)}. */
  static String cost(double value, double original) {
    if (!Double.isFinite(value)) {
      return "-";
    }
    return "%s (%d%%)"
        .formatted(amount(value), original == 0 ? 0 : Math.round(100 * value / original));
  }

  static String amount(double value) {
    BigDecimal rounded = new BigDecimal(value, new MathContext(3));
    int thousands = Math.max(0, Math.min(3, (rounded.precision() - rounded.scale() - 1) / 3));
    return rounded.movePointLeft(3 * thousands).stripTrailingZeros().toPlainString()
        + List.of("", "k", "M", "G").get(thousands);
  }
}
