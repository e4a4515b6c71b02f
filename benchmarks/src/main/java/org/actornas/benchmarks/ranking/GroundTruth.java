package org.actornas.benchmarks.ranking;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.stream.Stream;
import org.actornas.benchmarks.harness.ProductSettings;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.recurrent.training.Trainer;
import org.actornas.recurrent.training.TrainingListener;
import org.actornas.recurrent.training.TrainingProgress;
import org.actornas.search.config.SearchConfig;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.GlossCorpus;

/**
 * Trains random cells of 12 nodes from scratch for two epochs on the glosses. A method that ranks
 * cells is measured against these results.
 */
final class GroundTruth {

  static final Path FILE = Path.of("benchmarks", "ground-truth.csv");

  /** A point of a learning curve is the mean loss of this many minibatches. */
  static final int POINT = 50;

  private static final String HEADER = "cell,seed,valid_perplexities,training_losses\n";
  private static final int CELLS = 60;
  private static final int REPEATED = 10;

  /**
   * One training run.
   *
   * @param valid the validation perplexity after each epoch
   * @param curve the training loss in nats, with dropout
   */
  record Training(Architecture cell, int seed, List<Double> valid, List<Double> curve) {

    double perplexity() {
      return valid.stream().min(Double::compare).orElseThrow();
    }
  }

  private GroundTruth() {}

  /**
   * Adds the missing training runs to the file.
   *
   * @param arguments the 0-based index of this process, and the number of processes
   */
  public static void main(String[] arguments) throws IOException {
    if (Files.notExists(FILE)) {
      Files.writeString(FILE, HEADER);
    }
    Corpus corpus = GlossCorpus.load(recipe(1).corpus().maxVocabulary());
    List<Architecture> cells = cells();
    int processes = Integer.parseInt(arguments[1]);
    for (int i = Integer.parseInt(arguments[0]); i < CELLS + REPEATED; i += processes) {
      Architecture cell = cells.get(i % CELLS);
      int seed = 1 + i / CELLS;
      if (read().stream().noneMatch(done -> done.cell().equals(cell) && done.seed() == seed)) {
        Training done = train(cell, seed, corpus);
        Files.writeString(
            FILE,
            "%s,%d,%s,%s\n".formatted(cell.text(), seed, text(done.valid()), text(done.curve())),
            StandardOpenOption.APPEND);
      }
    }
  }

  static List<Architecture> cells() {
    SearchSpace space = recipe(1).space();
    Random random = new Random(1);
    return Stream.generate(() -> space.draw(random)).limit(CELLS).toList();
  }

  static List<Training> read() throws IOException {
    return Files.readAllLines(FILE).stream()
        .skip(1)
        .map(line -> line.split(",", -1))
        .map(
            row ->
                new Training(
                    Architecture.parse(row[0]),
                    Integer.parseInt(row[1]),
                    numbers(row[2]),
                    numbers(row[3])))
        .toList();
  }

  private static SearchConfig recipe(int seed) {
    return ProductSettings.preset("demo")
        .with("run.seed", seed)
        .with("from-scratch.epochs", 2)
        .with("from-scratch.learning-rate.decay-after-epoch", 1)
        .with("from-scratch.learning-rate.decay", 0.25)
        .resolve();
  }

  private static Training train(Architecture cell, int seed, Corpus corpus) {
    SearchConfig config = recipe(seed);
    Training training = new Training(cell, seed, new ArrayList<>(), new ArrayList<>());
    try (Trainer trainer =
        new Trainer(
            config.training(),
            config.recipe().cells().cell(cell),
            config.recipe().cells().nodeForm(),
            corpus,
            SessionSettings.singleThreaded(),
            System::nanoTime)) {
      trainer.train(new Recorder(trainer, training), null, () -> false);
    }
    return training;
  }

  /** Records the curve. The last minibatches of an epoch, which fill no point, are left out. */
  private static final class Recorder implements TrainingListener {
    private static final TrainingProgress.Pass START = new TrainingProgress.Pass(0, 0, 0);

    private final Trainer trainer;
    private final Training training;
    private TrainingProgress.Pass before = START;
    private int steps;

    Recorder(Trainer trainer, Training training) {
      this.trainer = trainer;
      this.training = training;
    }

    @Override
    public void step(int epoch, double share) {
      if (++steps % POINT == 0) {
        TrainingProgress.Pass now = trainer.progress().pass();
        training.curve().add((now.lossSum() - before.lossSum()) / (now.tokens() - before.tokens()));
        before = now;
      }
    }

    @Override
    public void epoch(Epoch epoch) {
      training.valid().add(epoch.perplexity().valid());
      before = START;
      steps = 0;
    }
  }

  private static String text(List<Double> numbers) {
    return numbers.stream().map(n -> String.format(Locale.ROOT, "%.4f", n)).collect(joining(" "));
  }

  private static List<Double> numbers(String text) {
    return Arrays.stream(text.split(" ", -1)).map(Double::valueOf).toList();
  }
}
