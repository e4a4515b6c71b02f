package org.actornas.programs.supernet;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.ResultTable;
import org.actornas.checkpoint.RunFile;
import org.actornas.runs.ChoicesFile;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.SmallerModelFiles;

/**
 * Shows the model of {@code actornas.search_model} beside the baseline model, and what it has
 * where.
 */
final class ChoiceTables {

  /** Stands for the command, which only connects the search to the function. */
  static final String NAME = "actornas.search_model";

  private static final String BASELINE = "baseline model";
  private static final String CHOSEN = "chosen model";
  private static final String LATENCY = "latency_ms";
  private static final Map<String, String> COSTS =
      Map.of("flops", "FLOPs", "parameters", "parameters", LATENCY, "latency, ms");

  private ChoiceTables() {}

  /** Whether the function has started a search with this command, here or on a cluster. */
  static boolean isItsCommand(String command) {
    return command.contains(":?only " + NAME) || command.contains(" -m actornas._choices ");
  }

  static List<ResultTable> read(Path run) throws IOException {
    Optional<FinalsResult> finals = FinalsResult.read(run);
    Optional<ChoicesFile> choices = ChoicesFile.read(run);
    return finals.isEmpty() || choices.isEmpty()
        ? List.of()
        : List.of(
            numbers(finals.get(), choices.get(), SmallerModelFiles.latency(RunFile.BEST.in(run))),
            places(choices.get()));
  }

  private static ResultTable numbers(
      FinalsResult finals, ChoicesFile choices, Optional<SmallerModelFiles.Latency> latency) {
    Map<String, Double> chosen = new LinkedHashMap<>(finals.winner());
    Map<String, Double> first =
        new HashMap<>(finals.yardstick().isEmpty() ? chosen : finals.yardstick());
    latency.ifPresent(
        times -> {
          chosen.put(LATENCY, times.ms());
          first.put(LATENCY, times.originalMs());
        });
    List<String> names =
        chosen.keySet().stream().sorted(Comparator.comparing(COSTS::containsKey)).toList();
    List<List<String>> rows = new ArrayList<>();
    if (!finals.yardstick().isEmpty()) {
      rows.add(ShrinkTables.row(BASELINE, cells(names, first, first), RunFile.YARDSTICK + "/"));
    }
    rows.add(ShrinkTables.row(CHOSEN, cells(names, chosen, first), RunFile.BEST + "/"));
    return new ResultTable(
        "found-model",
        "Chosen model",
        String.format(
                Locale.ROOT,
                "Trained for %,d minibatch%s. FLOPs are per row.",
                finals.minibatches(),
                finals.minibatches() == 1 ? "" : "es")
            + (names.contains(LATENCY)
                ? " Latency is for a batch of %d.".formatted(choices.latencyRows())
                : ""),
        ShrinkTables.row(
            "model", names.stream().map(name -> COSTS.getOrDefault(name, name)), "folder"),
        rows);
  }

  private static Stream<String> cells(
      List<String> names, Map<String, Double> own, Map<String, Double> first) {
    return names.stream()
        .map(
            name ->
                COSTS.containsKey(name)
                    ? ShrinkTables.cost(
                        own.getOrDefault(name, Double.NaN), first.getOrDefault(name, 0.0))
                    : ShrinkTables.number(own.get(name)));
  }

  private static ResultTable places(ChoicesFile choices) {
    return new ResultTable(
        "choices",
        "What was chosen where",
        "A place is a path in your module. Places with one decision go together.",
        List.of("place", "decision", CHOSEN, BASELINE),
        choices.places().stream()
            .map(
                one ->
                    Stream.of(one.path(), one.decision(), one.chosen(), one.first())
                        .map(text -> text.isEmpty() ? "-" : text)
                        .toList())
            .toList());
  }
}
