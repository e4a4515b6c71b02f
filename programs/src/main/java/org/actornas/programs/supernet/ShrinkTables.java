package org.actornas.programs.supernet;

import java.io.IOException;
import java.math.BigDecimal;
import java.math.MathContext;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.ResultTable;
import org.actornas.protocol.trial.NumberText;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.SmallerModelFiles;
import org.actornas.runs.SmallerModelFiles.Model;
import org.jspecify.annotations.Nullable;

/** Shows the models of {@code actornas.shrink} as that function prints them, and their widths. */
final class ShrinkTables {
  /** Stands for the command, which only connects the search to the function. */
  static final String NAME = "actornas.shrink";

  private static final String FLOPS = "flops";
  private static final String PARAMETERS = "parameters";

  private ShrinkTables() {}

  /** Whether the function has started a search with this command, here or on a cluster. */
  static boolean isItsCommand(String command) {
    return command.contains(":?only " + NAME) || command.contains(" -m actornas.shrink_job ");
  }

  static List<ResultTable> read(Path run) throws IOException {
    List<Model> models = SmallerModelFiles.read(run);
    if (models.isEmpty()) {
      return List.of();
    }
    ResultTable dropped =
        dropped(FinalsResult.read(run).orElseThrow(), models.get(0).layers().bounds());
    return dropped.rows().isEmpty()
        ? List.of(numbers(models), widths(models))
        : List.of(numbers(models), widths(models), dropped);
  }

  private static ResultTable dropped(FinalsResult finals, List<Double> bounds) {
    return new ResultTable(
        "baseline-models",
        "Baseline models that were dropped",
        "The best loss is that of the best model within the same bound, after as many minibatches.",
        List.of("model", "minibatches", "loss", "best loss"),
        finals.entrants().stream()
            .filter(
                one ->
                    !one.name().isEmpty()
                        && one.folder().isEmpty()
                        && one.minibatches() > 0
                        && one.bracket() < bounds.size())
            .sorted(Comparator.comparingInt(FinalsResult.Entrant::bracket))
            .map(
                one ->
                    List.of(
                        within(bounds, one) + ", " + one.name(),
                        Long.toString(one.minibatches()),
                        number(one.numbers().get("loss")),
                        number(one.leader())))
            .toList());
  }

  private static ResultTable numbers(List<Model> models) {
    Map<String, Double> original = models.get(0).layers().original().numbers();
    List<String> quality =
        original.keySet().stream()
            .filter(name -> !Set.of(FLOPS, PARAMETERS).contains(name))
            .toList();
    double flops = original.getOrDefault(FLOPS, Double.NaN);
    double parameters = original.getOrDefault(PARAMETERS, Double.NaN);
    Optional<SmallerModelFiles.Latency> timed = models.get(0).latency();
    List<List<String>> rows = new ArrayList<>();
    rows.add(
        row(
            "original",
            quality.stream().map(name -> number(original.get(name))),
            cost(flops, flops),
            cost(parameters, parameters),
            timed.map(own -> cost(own.originalMs(), own.originalMs())).orElse("-"),
            "-"));
    for (Model model : models) {
      FinalsResult.Entrant entrant = model.entrant();
      rows.add(
          row(
              "%s, %s"
                  .formatted(title(model), entrant.name().isEmpty() ? "searched" : entrant.name()),
              quality.stream().map(name -> number(entrant.numbers().get(name))),
              cost(model.layers().flops(), flops),
              cost(model.layers().parameters(), parameters),
              model.latency().map(own -> cost(own.ms(), own.originalMs())).orElse("-"),
              entrant.folder() + "/"));
    }
    return new ResultTable(
        "smaller-models",
        "Smaller models",
        "FLOPs are per row."
            + timed.map(own -> " Latency is for a batch of %d.".formatted(own.rows())).orElse(""),
        row("model", quality.stream(), "FLOPs", PARAMETERS, "latency, ms", "folder"),
        rows);
  }

  private static ResultTable widths(List<Model> models) {
    List<List<String>> rows = new ArrayList<>();
    models
        .get(0)
        .layers()
        .layers()
        .forEach(
            (layer, widths) ->
                rows.add(
                    row(
                        layer,
                        Stream.concat(
                                Stream.of(widths.get(0)),
                                models.stream()
                                    .map(
                                        one ->
                                            one.layers()
                                                .layers()
                                                .getOrDefault(layer, widths)
                                                .get(1)))
                            .map(width -> width == 0 ? "skipped" : width.toString()))));
    return new ResultTable(
        "widths",
        "Widths of the layers",
        "A width counts the channels of a layer's output. The search's decisions width.* are only factors.",
        row(
            "layer",
            Stream.concat(Stream.of("original"), models.stream().map(ShrinkTables::title))),
        rows);
  }

  private static String title(Model model) {
    return within(model.layers().bounds(), model.entrant());
  }

  private static String within(List<Double> bounds, FinalsResult.Entrant entrant) {
    List<Double> sorted = bounds.stream().sorted(Comparator.reverseOrder()).toList();
    return "within " + BigDecimal.valueOf(sorted.get(entrant.bracket())).toPlainString();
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
    BigDecimal rounded = new BigDecimal(value, new MathContext(3));
    int thousands = Math.max(0, Math.min(3, (rounded.precision() - rounded.scale() - 1) / 3));
    return "%s%s (%d%%)"
        .formatted(
            rounded.movePointLeft(3 * thousands).stripTrailingZeros().toPlainString(),
            List.of("", "k", "M", "G").get(thousands),
            original == 0 ? 0 : Math.round(100 * value / original));
  }
}
