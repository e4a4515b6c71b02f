package org.actornas.benchmarks.demo;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.actornas.benchmarks.harness.Result;
import org.actornas.checkpoint.RunFile;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.SearchConfig;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Split;

/**
 * Compares the recipe one-stage with compressors, with its lookup, with its default model, and with
 * two random searches. Each seed has one core.
 */
public final class OneStageProcess {
  /** The defaults are tuned on other seeds. */
  private static final List<Integer> SEEDS = List.of(4, 5);

  private static final int SECONDS = 100;

  private OneStageProcess() {}

  /** Measures one text, which is named as for {@code --text}. */
  public static List<Result> measure(String text, Path directory) throws Exception {
    Path runs = Files.createTempDirectory(directory, "one-stage-");
    return withCompressors(forEachSeed(seed -> () -> row(text, seed, runs)), text, runs);
  }

  /** Compares the default model of a text with one that has the lookup. */
  public static List<Result> measureLookup(String text, Path directory) throws Exception {
    Path runs = Files.createTempDirectory(directory, "lookup-");
    return withCompressors(forEachSeed(seed -> () -> lookupRow(text, seed, runs)), text, runs);
  }

  private static Result lookupRow(String text, int seed, Path runs)
      throws IOException, InterruptedException {
    String bits = "/finals/winner/test_bits_per_byte";
    JsonNode plain = search(text, seed, runs, "enas-memory");
    JsonNode lookup = search(text, seed, runs, "lookup", "--lookup");
    return Result.of(
            "The lookup",
            "%s, seed %d: %s".formatted(text, seed, plain.required("best_cell").asText()))
        .with("bits per byte", plain.requiredAt(bits).asDouble())
        .with("with --lookup", lookup.requiredAt(bits).asDouble());
  }

  private static List<Result> withCompressors(List<Result> results, String text, Path runs)
      throws Exception {
    Corpus corpus = settings(runs, SEEDS.get(0)).corpus().load();
    results.add(
        Result.of("Bits per byte of compressors", text)
            .with("PPMd", Compressor.PPMD.bitsPerByte(corpus))
            .with("zpaq", Compressor.ZPAQ.bitsPerByte(corpus)));
    return results;
  }

  private static List<Result> forEachSeed(Function<Integer, Callable<Result>> task)
      throws InterruptedException, ExecutionException {
    List<Result> results = new ArrayList<>();
    ExecutorService cores = Executors.newFixedThreadPool(SEEDS.size());
    try {
      for (Future<Result> row : cores.invokeAll(SEEDS.stream().map(task).toList())) {
        results.add(row.get());
      }
    } finally {
      cores.shutdownNow();
    }
    return results;
  }

  /** Compares a search with one that has ten times the time, on the same test split. */
  public static List<Result> measureLonger(String text, Path directory) throws Exception {
    Path runs = Files.createTempDirectory(directory, "longer-");
    List<Result> results = new ArrayList<>();
    for (int seconds : List.of(SECONDS, 10 * SECONDS)) {
      results.addAll(forEachSeed(seed -> () -> timed(text, seed, seconds, runs)));
    }
    return results;
  }

  private static Result timed(String text, int seed, int seconds, Path runs)
      throws IOException, InterruptedException {
    JsonNode search =
        WorthProcess.run(
            runs,
            seconds + "s-" + seed,
            text,
            "--time=" + seconds + "s",
            "--workers=1",
            "--seed=" + seed,
            "--lookup",
            "--set=corpus.max-scored-tokens=0");
    JsonNode model = search.requiredAt("/finals/winner");
    return Result.of("Longer training", "%s, %d s, seed %d".formatted(text, seconds, seed))
        .with("bits per byte", model.required("test_bits_per_byte").asDouble())
        .with("parameters", model.required("parameters").asDouble())
        .with("seconds", search.required("elapsed_seconds").asDouble());
  }

  private static Result row(String text, int seed, Path runs) throws Exception {
    JsonNode search = search(text, seed, runs, "enas-memory", "--lookup");
    JsonNode random = search(text, seed, runs, "random", "--lookup", "--strategy=random");
    SearchConfig config = settings(runs, seed);
    Corpus corpus = config.corpus().load();
    Cells cells = config.recipe().cells();
    SplittableRandom draws = new SplittableRandom(seed);
    List<RecurrentCell> samples =
        Stream.generate(
                () ->
                    cells.cell(
                        Architecture.of(
                            cells.space().decisions().stream()
                                .mapToInt(one -> draws.nextInt(one.choices().size()))
                                .toArray())))
            .limit(WorthProcess.RANDOM_SAMPLES)
            .toList();
    ToDoubleFunction<List<RecurrentCell>> rival =
        models ->
            TimedFinals.winner(models, config.training(), corpus, secondsToTrain(search, corpus))
                .scores()
                .test()
                .perplexity();
    return Result.of(
            "One stage",
            "%s, seed %d: %s".formatted(text, seed, search.required("best_cell").asText()))
        .with("bits per byte", search.requiredAt("/finals/winner/test_bits_per_byte").asDouble())
        .with("test perplexity", WorthProcess.test(search, "winner"))
        .with(
            "of the default model",
            rival.applyAsDouble(List.of(cells.layout().standard().orElseThrow())))
        .with("of the strategy random", WorthProcess.test(random, "winner"))
        .with("of random finalists", rival.applyAsDouble(samples))
        .with("seconds of the search", search.required("elapsed_seconds").asDouble());
  }

  /**
   * The time of a search, without what any training needs to read the text and to score two splits.
   */
  private static double secondsToTrain(JsonNode search, Corpus corpus) {
    double scored = corpus.tokens(Split.VALID).length + corpus.tokens(Split.TEST).length;
    return search.required("elapsed_seconds").asDouble()
        - search.requiredAt("/phase_seconds/preparing").asDouble()
        - scored * search.requiredAt("/finals/winner/scoring_microseconds").asDouble() / 1e6;
  }

  private static JsonNode search(String text, int seed, Path runs, String name, String... options)
      throws IOException, InterruptedException {
    Stream<String> common =
        Stream.of(
            "--text=" + text,
            "--recipe=one-stage",
            "--time=" + SECONDS + "s",
            "--workers=1",
            "--seed=" + seed);
    return WorthProcess.run(
        runs, name + "-" + seed, Stream.concat(common, Stream.of(options)).toArray(String[]::new));
  }

  private static SearchConfig settings(Path runs, int seed) throws InvalidConfigException {
    return new ConfigSources()
        .run(RunFile.CONFIG.in(runs.resolve("enas-memory-" + seed)))
        .resolve()
        .settings();
  }

  /**
   * Runs the demo with each seed and judges what it writes. Also runs it once with the recipe
   * parts.
   */
  public static List<Result> measureDemo(Path directory) throws IOException, InterruptedException {
    Path runs = Files.createTempDirectory(directory, "demo-");
    List<Result> results = new ArrayList<>(List.of(demo(runs, "parts", SEEDS.get(0))));
    for (int seed : SEEDS) {
      results.add(demo(runs, "one-stage", seed));
      results.addAll(
          WritingProcess.judge("the demo, seed " + seed, runs.resolve("one-stage-" + seed)));
    }
    return results;
  }

  private static Result demo(Path runs, String recipe, int seed)
      throws IOException, InterruptedException {
    JsonNode summary =
        WorthProcess.run(runs, recipe + "-" + seed, "--recipe=" + recipe, "--seed=" + seed);
    return Result.of(
            "The demo",
            "%s, seed %d: %s".formatted(recipe, seed, summary.required("best_cell").asText()))
        .with("seconds", summary.required("elapsed_seconds").asDouble())
        .with("bits per byte", summary.requiredAt("/finals/winner/test_bits_per_byte").asDouble())
        .with(
            "of the plain LSTM",
            summary.requiredAt("/finals/yardstick/test_bits_per_byte").asDouble());
  }
}
