package org.actornas.benchmarks.demo;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.actornas.benchmarks.harness.NasCommand;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.SupernetJobs;
import org.actornas.checkpoint.RunFile;
import org.actornas.languagemodel.ConfiguredCorpus;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.PartKind;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.training.Trainer;
import org.actornas.languagemodel.training.TrainingListener;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.protocol.log.Labelled;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.SearchConfig;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Split;

/**
 * Compares the model of the recipe parts with its plain LSTM, with an LSTM that copies, with random
 * finalists that get the whole time of the search, and with a transformer in PyTorch.
 */
public final class WorthProcess {
  /** The defaults are tuned on other seeds. */
  private static final List<Integer> SEEDS = List.of(4, 5);

  /** The budget for a text other than the demo's. */
  private static final String TIME = "--time=90s";

  static final int RANDOM_SAMPLES = 12;
  private static final RecurrentCell BY_HAND =
      RecurrentCell.lstm(Parts.NONE.with(PartKind.COPYING, 6400));
  private static final ObjectMapper JSON = new ObjectMapper();

  private WorthProcess() {}

  /** A finished search, and its rival with random finalists. */
  private record Searches(int seed, SearchConfig config, JsonNode search, JsonNode random) {
    double seconds() {
      return search.required("elapsed_seconds").asDouble();
    }
  }

  /** Measures one text, which is named as for {@code --text}. */
  public static List<Result> measure(String text, Path directory) throws Exception {
    Path runs = Files.createTempDirectory(directory, "worth-");
    List<Searches> all = new ArrayList<>();
    for (int seed : SEEDS) {
      List<String> options =
          new ArrayList<>(List.of("--text=" + text, "--recipe=parts", "--seed=" + seed));
      if (!text.equals(ConfiguredCorpus.GLOSSES)) {
        options.add(TIME);
      }
      JsonNode search = run(runs, "search-" + seed, options.toArray(String[]::new));
      Path config = RunFile.CONFIG.in(runs.resolve("search-" + seed));
      all.add(
          new Searches(
              seed,
              new ConfigSources().run(config).resolve().settings(),
              search,
              random(runs, seed, config, search)));
    }
    Corpus corpus = all.get(0).config().corpus().load();
    List<Double> byHand = all.parallelStream().map(one -> byHand(one, corpus)).toList();
    double processorSeconds =
        all.stream()
            .mapToDouble(one -> one.seconds() * one.config().workers().count())
            .max()
            .orElseThrow();
    JsonNode peer = transformer(runs, all.get(0).config().training(), corpus, processorSeconds);
    List<Result> results = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      Searches one = all.get(i);
      String subject =
          "%s, seed %d: %s"
              .formatted(text, one.seed(), one.search().required("best_cell").asText());
      results.add(
          Result.of("Test perplexity", subject)
              .with("search", test(one.search(), "winner"))
              .with("plain LSTM", test(one.search(), "yardstick"))
              .with("LSTM with copying", byHand.get(i))
              .with("transformer", peer.required("test").get(i).asDouble())
              .with("random finalists", test(one.random(), "winner"))
              .with("minibatches of the search", minibatches(one.search()))
              .with("minibatches of random finalists", minibatches(one.random()))
              .with("seconds of the search", one.seconds())
              .with(
                  "seconds of random finalists",
                  one.random().required("elapsed_seconds").asDouble()));
    }
    Result tuned =
        Result.of("The tuned transformer", text).with("processor seconds", processorSeconds);
    peer.required("settings").forEachEntry((name, value) -> tuned.with(name, value.asDouble()));
    results.add(tuned);
    return results;
  }

  /**
   * Has the sizes of the search, and the same finals among random samples. Untrained weights rank
   * them, which already shows the best window, because copying works without training.
   */
  private static JsonNode random(Path runs, int seed, Path config, JsonNode search)
      throws IOException, InterruptedException {
    return run(
        runs,
        "random-" + seed,
        "--config=" + config,
        "--strategy=random",
        "--epochs=1",
        "--time=" + search.required("elapsed_seconds").asLong() + "s",
        // This shared training only measures the speed.
        "--set=search.shared-minibatches=200",
        "--set=search.learning-rate.initial=1e-9",
        "--set=search.controller-steps=1",
        "--set=search.final-samples=" + RANDOM_SAMPLES);
  }

  private static double byHand(Searches one, Corpus corpus) {
    TrainingSettings settings = one.config().training();
    return train(settings, BY_HAND, corpus, minibatches(one.search()));
  }

  /** Returns the test perplexity of a model that is trained as a winner is. */
  static double train(
      TrainingSettings settings, RecurrentCell model, Corpus corpus, double minibatches) {
    try (Trainer trainer =
        new Trainer(
            settings.within(TrainingSettings.Limits.NONE),
            settings.shape(model, NodeForm.HIGHWAY, corpus),
            done -> 1 - done / minibatches,
            corpus,
            SessionSettings.singleThreaded(),
            System::nanoTime)) {
      trainer.train(TrainingListener.NONE, () -> trainer.progress().steps().taken() >= minibatches);
      trainer.conclude(TrainingListener.NONE);
      return trainer.finish().scores().test().perplexity();
    }
  }

  private static JsonNode transformer(
      Path runs, TrainingSettings settings, Corpus corpus, double seconds)
      throws IOException, InterruptedException {
    Map<String, Object> task = new HashMap<>();
    for (Split split : Split.values()) {
      task.put(Labelled.labelOf(split), corpus.tokens(split));
    }
    task.put("vocabulary", corpus.vocabulary().size());
    task.put("parameters", settings.sizing().bound().orElseThrow());
    task.put("embedding", settings.sizing().embeddingFor(corpus.vocabulary().size()));
    task.put("streams", settings.testStreams());
    task.put("seconds", seconds);
    task.put("seeds", SEEDS);
    Path file = runs.resolve("transformer.json");
    JSON.writeValue(file.toFile(), task);
    List<String> lines =
        NasCommand.run(SupernetJobs.python("transformer.py", file).toArray(String[]::new));
    Files.write(runs.resolve("transformer.log"), lines);
    return JSON.readTree(lines.get(lines.size() - 1));
  }

  static JsonNode run(Path runs, String name, String... options)
      throws IOException, InterruptedException {
    Stream<String> command =
        Stream.of(NasCommand.OWN, "run", "--json", "--out=" + runs, "--run-id=" + name);
    List<String> lines =
        NasCommand.run(Stream.concat(command, Stream.of(options)).toArray(String[]::new));
    return JSON.readTree(lines.get(lines.size() - 1));
  }

  static double test(JsonNode summary, String model) {
    return summary.requiredAt("/finals/" + model + "/test_perplexity").asDouble();
  }

  static double minibatches(JsonNode summary) {
    return summary.requiredAt("/finals/minibatches").asDouble();
  }
}
