package org.actornas.programs.supernet;

import static org.actornas.programs.supernet.ModelTable.FLOPS;
import static org.actornas.programs.supernet.ModelTable.PARAMETERS;
import static org.actornas.programs.supernet.ModelTable.number;
import static org.actornas.programs.supernet.ModelTable.row;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.FinalsTable.Chart;
import org.actornas.analysis.evidence.FinalsTable.Dot;
import org.actornas.analysis.evidence.FinalsTable.Group;
import org.actornas.analysis.evidence.ResultTable;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.SmallerModelFiles;
import org.actornas.runs.SmallerModelFiles.Latency;
import org.actornas.runs.SmallerModelFiles.Model;
import org.jspecify.annotations.Nullable;

/** Shows the models of {@code actornas.shrink} as that function prints them, and their widths. */
final class ShrinkTables {
  private ShrinkTables() {}

  static List<ResultTable> read(Path run) throws IOException {
    List<Model> models = SmallerModelFiles.read(run);
    if (models.isEmpty()) {
      return List.of();
    }
    FinalsResult finals = FinalsResult.read(run).orElseThrow();
    ResultTable numbers =
        numbers(
                models,
                faults(models)
                    + named(models)
                    + wanted(models)
                    + returned(models)
                    + SupernetWinner.keptWeights(finals))
            .with(qualityByCost(models));
    ResultTable dropped = dropped(finals, models.get(0).layers().bounds());
    return Stream.of(
            Stream.of(numbers),
            models.stream().flatMap(model -> quality(model, models.size() > 1)),
            Stream.of(widths(measuredFirst(models))),
            Stream.of(dropped).filter(table -> !table.rows().isEmpty()))
        .flatMap(tables -> tables)
        .toList();
  }

  /** With a goal of quality, the first one is then the result. */
  static List<Model> measuredFirst(List<Model> models) {
    return models.stream()
        .sorted(Comparator.comparing(model -> model.quality().isEmpty()))
        .toList();
  }

  private static Stream<ResultTable> quality(Model model, boolean hasOthers) {
    String number = hasOthers ? "-" + (model.entrant().bracket() + 1) : "";
    String which = hasOthers ? ", " + title(model) : "";
    return model.quality().stream()
        .flatMap(quality -> quality.tables().stream())
        .map(
            one ->
                new ResultTable(
                    one.name() + number,
                    one.title() + which,
                    one.caption(),
                    one.head(),
                    one.rows()));
  }

  static String faults(List<Model> models) {
    return models.stream()
        .flatMap(model -> model.quality().stream())
        .map(SmallerModelFiles.Quality::fault)
        .filter(fault -> !fault.isEmpty())
        .map(fault -> fault + " ")
        .collect(Collectors.joining());
  }

  private static String named(List<Model> models) {
    String name = models.getFirst().layers().original().name();
    return name.isEmpty() ? "" : "The original is %s. ".formatted(name);
  }

  /** Of the sizes that a goal of quality has trained, only the chosen one is measured again. */
  private static String returned(List<Model> models) {
    List<Model> measured = models.stream().filter(model -> model.quality().isPresent()).toList();
    return measured.size() == 1 && models.size() > 1
        ? "The result is the model %s. ".formatted(title(measured.getFirst()))
        : "";
  }

  private static String wanted(List<Model> models) {
    Map<String, Double> atLeast = models.get(0).layers().atLeast();
    return atLeast.isEmpty()
        ? ""
        : atLeast.entrySet().stream()
            .map(least -> least.getKey() + " " + number(least.getValue()))
            .collect(
                Collectors.joining(
                    " and ",
                    "shrink returns the smallest model with at least ",
                    ", or else the closest one. "));
  }

  /** Draws the number that users know best against the cost that they have bounded. */
  private static List<Chart> qualityByCost(List<Model> models) {
    Map<String, Double> first = models.get(0).entrant().numbers();
    Map<String, Double> original = models.get(0).layers().original().numbers();
    String quality =
        Stream.concat(
                models.get(0).layers().atLeast().keySet().stream(),
                Stream.of("agreement", "similarity"))
            .filter(first::containsKey)
            .findFirst()
            .orElse("loss");
    String cost =
        Stream.of("latency", PARAMETERS)
            .filter(name -> first.containsKey(name + "_share"))
            .findFirst()
            .orElse(FLOPS);
    List<Dot> smaller = new ArrayList<>();
    for (Model model : models) {
      Map<String, Double> numbers = model.numbers();
      Double share =
          model
              .latency()
              .filter(any -> cost.equals("latency")) // the search's own number is an estimate
              .map(timed -> timed.ms() / timed.originalMs())
              .orElse(numbers.get(cost + "_share"));
      dot(share, numbers.get(quality), title(model)).ifPresent(smaller::add);
    }
    List<Group> groups =
        List.of(
            new Group(
                "original",
                true,
                true,
                dot(1.0, original.get(quality), "original").stream().toList()),
            new Group("smaller models", false, true, smaller));
    String axis = "share of the " + (cost.equals(FLOPS) ? "FLOPs" : cost);
    return groups.stream().anyMatch(group -> group.dots().isEmpty())
        ? List.of()
        : List.of(new Chart("Quality against cost", axis, quality, groups));
  }

  private static Optional<Dot> dot(@Nullable Double cost, @Nullable Double quality, String label) {
    return cost != null && quality != null && Double.isFinite(cost + quality)
        ? Optional.of(new Dot(cost, quality, label))
        : Optional.empty();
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

  private static ResultTable numbers(List<Model> models, String note) {
    Optional<Latency> timed =
        models.stream().flatMap(model -> model.latency().stream()).findFirst();
    Map<String, Double> given = new LinkedHashMap<>(models.get(0).layers().original().numbers());
    models.forEach(model -> model.quality().ifPresent(own -> given.putAll(own.original())));
    Map<String, Double> original =
        withCosts(
            given,
            given.getOrDefault(FLOPS, Double.NaN),
            given.getOrDefault(PARAMETERS, Double.NaN),
            timed.map(Latency::originalMs));
    ModelTable table = new ModelTable(original.keySet());
    table.add("original", original, "-");
    for (Model model : models) {
      FinalsResult.Entrant entrant = model.entrant();
      table.add(
          title(model) + ", " + (entrant.name().isEmpty() ? "searched" : entrant.name()),
          withCosts(
              model.numbers(),
              model.layers().flops(),
              model.layers().parameters(),
              model.latency().map(Latency::ms)),
          entrant.folder() + "/");
    }
    return table.named("smaller-models", "Smaller models", note, timed.map(Latency::rows));
  }

  private static Map<String, Double> withCosts(
      Map<String, Double> numbers, double flops, double parameters, Optional<Double> ms) {
    Map<String, Double> all = new LinkedHashMap<>(numbers);
    all.put(FLOPS, flops);
    all.put(PARAMETERS, parameters);
    all.put(ModelTable.LATENCY, ms.orElse(Double.NaN));
    return all;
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
            rows)
        .withBars();
  }

  static String title(Model model) {
    return within(model.layers().bounds(), model.entrant());
  }

  private static String within(List<Double> bounds, FinalsResult.Entrant entrant) {
    List<Double> sorted = bounds.stream().sorted(Comparator.reverseOrder()).toList();
    return "within " + BigDecimal.valueOf(sorted.get(entrant.bracket())).toPlainString();
  }
}
