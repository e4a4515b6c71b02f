package org.actornas.programs.supernet;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.ResultTable;
import org.actornas.checkpoint.RunFile;
import org.actornas.runs.ChoicesFile;
import org.actornas.runs.FinalsResult;

/**
 * Shows the model of {@code actornas.search_model} beside the first choices, and what it has where.
 */
final class ChoiceTables {

  /** Stands for the command, which only connects the search to the function. */
  static final String NAME = "actornas.search_model";

  private static final String FIRST = "first choices";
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
        : List.of(numbers(finals.get(), choices.get()), places(choices.get()));
  }

  private static ResultTable numbers(FinalsResult finals, ChoicesFile choices) {
    List<String> names =
        finals.winner().keySet().stream().sorted(Comparator.comparing(COSTS::containsKey)).toList();
    Map<String, Double> first = finals.yardstick().isEmpty() ? finals.winner() : finals.yardstick();
    List<List<String>> rows = new ArrayList<>();
    if (!finals.yardstick().isEmpty()) {
      rows.add(ShrinkTables.row(FIRST, cells(names, first, first), RunFile.YARDSTICK + "/"));
    }
    rows.add(ShrinkTables.row("found", cells(names, finals.winner(), first), RunFile.BEST + "/"));
    return new ResultTable(
        "found-model",
        "Found model",
        String.format(
                Locale.ROOT,
                "Trained for %,d minibatches. FLOPs are per row.",
                finals.minibatches())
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
        List.of("place", "decision", "found", FIRST),
        choices.places().stream()
            .map(
                one ->
                    Stream.of(one.path(), one.decision(), one.chosen(), one.first())
                        .map(text -> text.isEmpty() ? "-" : text)
                        .toList())
            .toList());
  }
}
