package org.actornas.programs.supernet;

import static org.actornas.programs.supernet.ModelTable.LATENCY;

import java.io.IOException;
import java.nio.file.Path;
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

  private static final String BASELINE = "baseline model";
  private static final String CHOSEN = "chosen model";

  private ChoiceTables() {}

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
    Map<String, Double> first = new HashMap<>(finals.yardstick());
    for (Map<String, Double> numbers : List.of(chosen, first)) {
      Optional.ofNullable(numbers.remove("latency_ms")).ifPresent(ms -> numbers.put(LATENCY, ms));
    }
    latency.ifPresent(
        times -> {
          chosen.put(LATENCY, times.ms());
          first.put(LATENCY, times.originalMs());
        });
    ModelTable table = new ModelTable(chosen.keySet());
    if (!finals.yardstick().isEmpty()) {
      table.add(BASELINE, first, RunFile.YARDSTICK + "/");
    }
    table.add(CHOSEN, chosen, RunFile.BEST + "/");
    long steps = finals.minibatches();
    return table.named(
        "found-model",
        "Chosen model",
        String.format(Locale.ROOT, "Trained for %,d minibatch%s. ", steps, steps == 1 ? "" : "es")
            + SupernetWinner.keptWeights(finals),
        Optional.of(choices.latencyRows()).filter(any -> chosen.containsKey(LATENCY)));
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
