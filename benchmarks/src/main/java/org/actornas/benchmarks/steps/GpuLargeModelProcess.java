package org.actornas.benchmarks.steps;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.regex.Pattern;
import org.actornas.benchmarks.harness.ProductSettings;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.Rounds;
import org.actornas.checkpoint.Disk;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.PartKind;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.speed.CostModel;
import org.actornas.languagemodel.training.Choice;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.languagemodel.training.model.LstmSize;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.FittedDefaults;
import org.actornas.search.problem.SearchParts;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.Gpus;
import org.actornas.worker.engine.Engine;

/**
 * Takes large models of the recipe one-stage through a worker's engine. {@code .ci/gpu} starts it
 * on the stand-in for CUDA, in a temporary folder.
 *
 * <p>The first argument is {@code memory} or {@code leases}. Each further one is a model, as {@code
 * UNITS,WORDS,STREAMS[,KEY=VALUE...]}.
 */
final class GpuLargeModelProcess {
  private static final Device GPU = Device.gpu(0);
  private static final Pattern STATED = Pattern.compile("about ([\\d.]+) GiB of GPU memory");
  private static final double GIB = 1 << 30;
  private static final int TOKENS = 60_000;
  private static final int MINIBATCHES = 2;
  private static final int TIMED_LEASES = 3;

  private final String name;
  private final List<String> lines = new ArrayList<>();
  private final SearchConfig config;
  private final SearchParts parts;
  private final Cells cells;
  private final CellShape usual;

  private GpuLargeModelProcess(String model, Path folder) throws Exception {
    name = model;
    List<String> given = List.of(model.split(",", -1));
    int streams = Integer.parseInt(given.get(2));
    ConfigSources sources =
        new ConfigSources()
            .assignment("run.recipe=one-stage")
            .assignment("corpus.splits=spread")
            .assignment("budget.time=24h")
            .assignment("workers.devices=" + GPU)
            .assignment("corpus.path=" + text(folder, Integer.parseInt(given.get(1))))
            .assignment("corpus.vocabulary.max-size=0")
            .assignment("from-scratch.hidden-size=" + given.get(0))
            .assignment("from-scratch.batch-size=" + streams)
            // as the rules choose them for a long text
            .assignment("from-scratch.score-streams=" + streams)
            .assignment("evaluation.batch-size=" + streams / 2)
            .assignment("evaluation.split-streams=" + 2 * streams);
    // the lookup needs the most memory, but a bound rules it out
    sources.assignment("search-space.lookup=" + !model.contains("from-scratch.parameters"));
    given.stream().skip(3).forEach(sources::assignment);
    config =
        FittedDefaults.of(sources.resolve(), 1, first -> lines.addAll(first.lines()))
            .on(Runtime.getRuntime().availableProcessors())
            .settings();
    var _ = Gpus.open(config.session(GPU), config.gpuMath());
    parts = new SearchParts(config, folder, config.problem().load());
    cells = config.recipe().cells();
    usual =
        config
            .training()
            .shape(
                cells.layout().standard().orElseThrow(),
                cells.nodeForm(),
                parts.corpusFacts().orElseThrow().vocabulary());
  }

  public static void main(String[] arguments) throws Exception {
    List<Result> results = new ArrayList<>();
    for (String model : List.of(arguments).subList(1, arguments.length)) {
      Path folder = Files.createTempDirectory(Path.of("").toAbsolutePath(), "run");
      var process = new GpuLargeModelProcess(model, folder);
      results.add(arguments[0].equals("memory") ? process.memory() : process.leases());
      Disk.deleteAll(folder);
    }
    System.out.print(Result.markdown(results));
  }

  /** Writes each word once, and then words by Zipf's law, so that the lookup finds matches. */
  private static Path text(Path folder, int words) throws IOException {
    Random random = new Random(1);
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < TOKENS; i++) {
      int word = i < words ? i : (int) Math.pow(words, random.nextDouble());
      text.append('w').append(word).append(i % 40 == 39 ? '\n' : ' ');
    }
    Files.writeString(folder.resolve("train.txt"), text);
    String end = text.substring(text.indexOf("\n", text.length() * 3 / 4));
    Files.writeString(folder.resolve("valid.txt"), end);
    Files.writeString(folder.resolve("test.txt"), end);
    return folder;
  }

  /** Lets the largest model win, because the stated memory must suffice for any winner. */
  private Result memory() {
    double stated =
        Double.parseDouble(
            STATED.matcher(String.join("\n", lines)).results().findFirst().orElseThrow().group(1));
    StandIn.variable("peak_bytes").setLong(0, 0);
    try (Engine engine = parts.engine(GPU, new AtomicLong())) {
      search(engine);
      double inEpochs = StandIn.counter("peak_bytes") / GIB;
      for (int lease = 0; lease < 2; lease++) {
        train(engine, largest(), false, lease);
        if (config.recipe().lstm() != LstmSize.NONE) {
          train(engine, largest(), true, lease);
        }
      }
      train(engine, largest(), false, 2, true);
      double peak = StandIn.counter("peak_bytes") / GIB;
      return row("GPU memory on a stand-in for CUDA")
          .with("GiB in the epochs", inEpochs)
          .with("GiB at the peak", peak)
          .with("GiB stated", stated)
          .with("stated / peak", stated / peak);
    }
  }

  /** Times leases that have hardly any steps. The first one builds the model, and is left out. */
  private Result leases() throws Exception {
    double[] seconds = new double[TIMED_LEASES];
    try (Engine engine = parts.engine(GPU, new AtomicLong())) {
      search(engine);
      train(engine, usual.cell(), false, 0);
      for (int i = 0; i < TIMED_LEASES; i++) {
        int lease = i + 1;
        seconds[i] = Rounds.seconds(() -> train(engine, usual.cell(), false, lease));
      }
    }
    TrainingSettings.Sizes minibatch = config.training().sizes();
    double fitted =
        (double) config.finals().lease()
            * minibatch.tokens()
            / CostModel.GPU.tokensPerSecond(usual, minibatch, Duration.ofHours(1));
    return row("The host's work for a lease on a stand-in for CUDA")
        .with("seconds with %d steps".formatted(MINIBATCHES), seconds)
        .with("seconds of a fitted lease", fitted)
        .with("percent", Arrays.stream(seconds).map(own -> 100 * own / fitted).toArray());
  }

  private RecurrentCell largest() {
    return RecurrentCell.lstm(
            usual.cell().parts().with(PartKind.LOOKUP, config.recipe().mayLookUp() ? 1024 : 0))
        .withLayer(cells.largest().architecture());
  }

  private Result row(String table) {
    return Result.of(table, name).with("parameters", (double) usual.parameters());
  }

  /** Does each kind of work that comes before the winner's training. */
  private void search(Engine engine) {
    List<Architecture> models =
        List.of(cells.architecture(usual.cell()), cells.architecture(largest()));
    List<BlockValue> base = ProductSettings.initialWeights(parts);
    engine.install(base);
    engine.train(
        new Work.TrainShared(models, new StreamCursor(0, 0, new float[0]), 1, 0), base, () -> {});
    engine.evaluate(new Work.Evaluate(models, 0), 0, () -> {});
    engine.score(new Work.Score(models), 0, () -> {});
  }

  private void train(Engine engine, RecurrentCell model, boolean yardstick, long lease) {
    train(engine, model, yardstick, lease, false);
  }

  /**
   * The first lease makes a pass over the text, so that it validates the model. The last one tests,
   * times and exports it.
   */
  private void train(
      Engine engine, RecurrentCell model, boolean yardstick, long lease, boolean isLast) {
    long pass = TOKENS / config.training().sizes().tokens() + 2;
    long until = pass + lease * MINIBATCHES;
    var work =
        new Work.TrainModel(
            List.of(cells.architecture(model)),
            Work.TrainModel.PREFIX + (yardstick ? 1 : 0),
            yardstick,
            0,
            lease == 0 ? 0 : pass + (lease - 1) * MINIBATCHES,
            until,
            isLast ? until : 100 * pass,
            List.of(Choice.LEARNING_RATE.at(config.training().descent().learningRate())));
    Report report = engine.trainModel(work.continuing(), () -> {}).reports().get(0);
    if (!Double.isFinite(Objective.PERPLEXITY.of(report))) {
      throw new IllegalStateException("the lease has diverged, so it saved nothing: " + report);
    }
  }
}
