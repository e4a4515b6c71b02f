package org.actornas.programs.supernet;

import static org.actornas.programs.supernet.ModelTable.LATENCY;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.ResultTable;
import org.actornas.checkpoint.RunFile;
import org.actornas.runs.ChoicesFile;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.SmallerModelFiles;

/**
 * Shows the models of {@code actornas.search_model} beside the baseline model, and what they have
 * where.
 */
final class ChoiceTables {
  private static final String BASELINE = "baseline model";

  private record Model(
      String name,
      String folder,
      Map<String, Double> numbers,
      ChoicesFile choices,
      Optional<SmallerModelFiles.Latency> latency) {}

  private ChoiceTables() {}

  /**
   * @param bounds those that each have a model; empty if there is only one
   */
  static List<ResultTable> read(Path run, List<Double> bounds) throws IOException {
    FinalsResult finals = FinalsResult.read(run).orElse(null);
    if (finals == null) {
      return List.of();
    }
    List<Double> sorted = bounds.stream().sorted(Comparator.reverseOrder()).toList();
    List<Model> models = new ArrayList<>();
    if (bounds.isEmpty()) {
      model(run, "chosen model", RunFile.BEST.toString(), finals.winner()).ifPresent(models::add);
    }
    for (int place = 0; place < sorted.size(); place++) {
      for (FinalsResult.Entrant one : finals.entrants()) {
        if (one.bracket() == place && !one.folder().isEmpty()) {
          model(run, "within " + ModelTable.amount(sorted.get(place)), one.folder(), one.numbers())
              .ifPresent(models::add);
        }
      }
    }
    return models.isEmpty() ? List.of() : List.of(numbers(finals, models), places(models));
  }

  private static Optional<Model> model(
      Path run, String name, String folder, Map<String, Double> numbers) throws IOException {
    Optional<SmallerModelFiles.Latency> latency = SmallerModelFiles.latency(run.resolve(folder));
    return ChoicesFile.read(run.resolve(folder))
        .map(choices -> new Model(name, folder, numbers, choices, latency));
  }

  private static ResultTable numbers(FinalsResult finals, List<Model> models) {
    Model first = models.get(0);
    Map<String, Double> columns =
        timed(first.numbers, first.latency.map(SmallerModelFiles.Latency::ms));
    ModelTable table = new ModelTable(columns.keySet());
    if (!finals.yardstick().isEmpty()) {
      table.add(
          BASELINE,
          timed(finals.yardstick(), first.latency.map(SmallerModelFiles.Latency::originalMs)),
          RunFile.YARDSTICK + "/");
    }
    for (Model one : models) {
      table.add(
          one.name,
          timed(one.numbers, one.latency.map(SmallerModelFiles.Latency::ms)),
          one.folder + "/");
    }
    long steps = finals.minibatches();
    return table.named(
        "found-model",
        models.size() == 1 ? "Chosen model" : "Chosen models",
        String.format(Locale.ROOT, "Trained for %,d minibatch%s. ", steps, steps == 1 ? "" : "es")
            + SupernetWinner.keptWeights(finals),
        Optional.of(first.choices.latencyRows()).filter(any -> columns.containsKey(LATENCY)));
  }

  private static Map<String, Double> timed(Map<String, Double> numbers, Optional<Double> ms) {
    Map<String, Double> all = new LinkedHashMap<>(numbers);
    Optional<Double> bounded = Optional.ofNullable(all.remove("latency_ms"));
    ms.or(() -> bounded).ifPresent(one -> all.put(LATENCY, one));
    return all;
  }

  private static ResultTable places(List<Model> models) {
    Map<String, ChoicesFile.Place> all = new LinkedHashMap<>();
    models.forEach(
        model -> model.choices.places().forEach(one -> all.putIfAbsent(one.path(), one)));
    return new ResultTable(
        "choices",
        "What was chosen where",
        "A place is a path in your module, or a choice that your function gets. Places with one decision go together.",
        row("place", "decision", models, Model::name, BASELINE),
        all.values().stream()
            .map(
                one ->
                    row(
                        one.path(),
                        one.decision(),
                        models,
                        model -> chosen(model, one.path()),
                        one.first()))
            .toList());
  }

  private static String chosen(Model model, String path) {
    return model.choices.places().stream()
        .filter(one -> one.path().equals(path))
        .map(ChoicesFile.Place::chosen)
        .findFirst()
        .orElse("");
  }

  private static List<String> row(
      String place,
      String decision,
      List<Model> models,
      Function<Model, String> cell,
      String baseline) {
    return ModelTable.row(
            place, Stream.concat(Stream.of(decision), models.stream().map(cell)), baseline)
        .stream()
        .map(text -> text.isEmpty() ? "-" : text)
        .toList();
  }
}
