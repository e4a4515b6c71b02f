package org.actornas.benchmarks.demo;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.actornas.benchmarks.harness.ProductSettings;
import org.actornas.benchmarks.harness.Result;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.recurrent.corpus.Corpus;
import org.actornas.recurrent.form.RecurrentCell;
import org.actornas.recurrent.scratch.Choice;
import org.actornas.recurrent.scratch.ScratchSettings;
import org.actornas.runs.SearchFailedException;

/**
 * Runs a search with fixed sizes, and then changes its winner step by step into a model of the
 * default search. All trainings are equally long.
 */
public final class GainsProcess {
  private static final String TITLE = "Where the gain comes from";
  private static final String TEST = "test perplexity";

  private record Step(String name, int nodes, int parameters, boolean memory) {}

  private static final List<Step> STEPS =
      List.of(
          new Step("AdamW without dropout", 12, 0, false),
          new Step("and sizes within the bound", 12, 240_000, false),
          new Step("and its first two nodes", 2, 240_000, false),
          new Step("and memory", 2, 240_000, true));

  private GainsProcess() {}

  public static List<Result> measure(int seed, Path directory)
      throws IOException, InterruptedException, SearchFailedException {
    JsonNode fixed =
        WorthProcess.run(
            Files.createTempDirectory(directory, "gains-"),
            "fixed",
            "--seed=" + seed,
            "--data=glosses",
            "--parameters=0",
            "--set=finals.yardstick=same-width");
    Corpus corpus = ProductSettings.preset("demo").resolve().corpus().load();
    List<Result> results = new ArrayList<>();
    results.add(
        Result.of(TITLE, "fixed sizes, SGD").with(TEST, WorthProcess.test(fixed, "winner")));
    results.add(
        Result.of("The search with fixed sizes", "seed " + seed)
            .with("seconds", fixed.required("elapsed_seconds").asDouble()));
    results.addAll(
        STEPS.parallelStream()
            .map(step -> Result.of(TITLE, step.name).with(TEST, train(step, fixed, seed, corpus)))
            .toList());
    return results;
  }

  private static double train(Step step, JsonNode fixed, int seed, Corpus corpus) {
    ScratchSettings settings =
        ProductSettings.preset("demo")
            .with("run.seed", seed)
            .with("from-scratch.optimizer", "adamw")
            .with("from-scratch.l2", 0)
            .with("from-scratch.parameters", step.parameters)
            .with("from-scratch.memory", step.memory)
            .resolve()
            .scratch()
            .with(Map.of(Choice.DROPOUT.key(), 0.0));
    Architecture wiring =
        Architecture.parse(fixed.required("best_cell").asText()).first(2 * step.nodes - 1);
    return WorthProcess.train(
        settings, RecurrentCell.of(wiring.decisions()), corpus, WorthProcess.minibatches(fixed));
  }
}
