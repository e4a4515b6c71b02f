package org.actornas.benchmarks.steps;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.actornas.benchmarks.harness.BenchmarkMachine;
import org.actornas.benchmarks.harness.ProductSettings;
import org.actornas.benchmarks.harness.PyTorch;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.Rounds;
import org.actornas.benchmarks.harness.Rounds.Timed;
import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.form.CellOutput;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.graph.TrainingStep;
import org.actornas.languagemodel.model.InitialWeights;
import org.actornas.languagemodel.model.ModelSettings;
import org.actornas.languagemodel.model.SharedModel;
import org.actornas.languagemodel.recipe.retrain.RetrainingRecipe;
import org.actornas.protocol.log.Labelled;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.plan.StrategyName;
import org.actornas.search.config.SearchConfig;
import org.actornas.strategies.Strategies;
import org.actornas.strategies.proposal.SearchStrategy;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.MatrixUnits;
import org.actornas.tensorflow.Precision;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Minibatch;

/**
 * Measures training and evaluation steps of the shared model. The baseline is a large matrix
 * multiplication. Each step uses a new architecture, which is drawn uniformly, as at the start of a
 * search.
 */
public final class StepProcess implements AutoCloseable {
  /**
   * The environment that these benchmarks need. It gives each session its own intra-op threads. So
   * the baseline can use several threads for one operation, even if the model uses one for each
   * shard.
   */
  public static final Map<String, String> ENVIRONMENT =
      Map.of("TF_OVERRIDE_GLOBAL_THREADPOOL", "1");

  private static final float LEARNING_RATE = 1;

  /**
   * The dimensions of a model and its minibatches.
   *
   * @param preset the preset that provides the other settings, such as dropout
   */
  private record Size(int hidden, int batch, int steps, int vocabulary, String preset) {
    private static final List<Size> ALL =
        List.of(
            new Size(64, 32, 20, 2_000, "demo"),
            new Size(200, 64, 35, 10_000, "ptb-small"),
            new Size(650, 64, 35, 10_000, "paper"),
            new Size(1_000, 64, 35, 10_000, "paper"));

    static Size of(int hidden) {
      return ALL.stream()
          .filter(size -> size.hidden == hidden)
          .findFirst()
          .orElseThrow(
              () ->
                  new IllegalArgumentException(
                      "There is no size with %d hidden units. The sizes are %s."
                          .formatted(hidden, ALL.stream().map(Size::hidden).toList())));
    }

    /**
     * Counts the floating-point operations in the matrix products of a forward pass. For a highway
     * cell of 12 nodes, the count is {@code B T (52 H^2 + 2 H V)}. B is the batch size, T the
     * number of time steps, H the hidden size and V the vocabulary size. Each token needs 13
     * products with an [H, 2H] matrix: one for the input, one for the state and 11 for the edges.
     */
    double evaluationFlops() {
      return (double) batch * steps * (52.0 * hidden * hidden + 2.0 * hidden * vocabulary);
    }

    /**
     * Counts the floating-point operations in a training step. The backward pass takes twice as
     * many matrix products as the forward pass.
     */
    double trainingFlops() {
      return 3 * evaluationFlops();
    }

    @Override
    public String toString() {
      return "H = %d, B = %d, T = %d, V = %d".formatted(hidden, batch, steps, vocabulary);
    }

    SearchConfig config(int threads, Precision precision) {
      return ProductSettings.preset(preset)
          .with("model.hidden-size", hidden)
          .with("model.batch-size", batch)
          .with("model.bptt-steps", steps)
          .with("tensorflow.intra-op-threads", threads)
          .with("tensorflow.precision", Labelled.labelOf(precision))
          .resolve();
    }

    /**
     * Returns a minibatch of random words. Real text is not needed, because the words do not affect
     * the running time.
     */
    Minibatch randomText() {
      Random draws = new Random(1);
      int[] inputs = draws.ints((long) batch * steps, 0, vocabulary).toArray();
      int[] targets = draws.ints((long) batch * steps, 0, vocabulary).toArray();
      return new Minibatch(steps, batch, inputs, targets);
    }
  }

  private final Size size;
  private final SessionSettings session;
  private final MatrixProduct product;
  private final SharedModel model;
  private final SearchStrategy architectures;
  private final Minibatch minibatch;
  private final float[] carry;
  private long counter;

  /**
   * @param threads how many threads a TensorFlow operation uses; 0 for the default
   */
  private StepProcess(Size size, int threads, Precision precision) {
    SearchConfig config = size.config(threads, precision);
    RetrainingRecipe recipe = (RetrainingRecipe) config.recipe();
    WeightsShape shape = recipe.model().shape(size.vocabulary());
    CounterRandom random = new CounterRandom(config.run().seed());
    this.size = size;
    this.session = config.session(Device.CPU);
    this.product = new MatrixProduct(new SessionSettings(Device.CPU, cores(), 1));
    this.model =
        new SharedModel(
            new ModelSettings(shape, size.batch(), size.steps(), recipe.regularization()),
            session,
            random);
    this.architectures =
        Strategies.open(
            StrategyName.RANDOM,
            config.policy(),
            config.space(),
            Objectives.REWARD,
            /* revisits= */ false,
            random,
            session);
    this.minibatch = size.randomText();
    this.carry = new float[size.batch() * size.hidden()];
    new InitialWeights(random, recipe.model().initialRange())
        .of(shape)
        .forEach(block -> model.write(block.name(), block.values()));
  }

  /** Benchmarks one model size against a large matrix multiplication. */
  public static List<Result> measure(int hidden, int threads, int rounds) throws Exception {
    long begun = System.nanoTime();
    try (StepProcess steps = new StepProcess(Size.of(hidden), threads, Precision.FLOAT32)) {
      double buildSeconds = (System.nanoTime() - begun) / 1e9;
      double firstSeconds = Rounds.seconds(steps::train);
      Rounds times = Rounds.time(rounds, steps.timed());
      double training = steps.size.trainingFlops();
      double evaluation = steps.size.evaluationFlops();
      return List.of(
          Result.of("Steps of the shared model", steps.size.toString())
              .with("intra-op threads", steps.session.intraOpThreads())
              .with("inter-op threads", steps.session.interOpThreads())
              .with("ceiling GFLOP/s", scaled(MatrixProduct.FLOPS / 1e9, times.inverse(0)))
              .with("training s", times.seconds()[1])
              .with("GFLOP/s", scaled(training / 1e9, times.inverse(1)))
              .with("of the ceiling", scaled(training / MatrixProduct.FLOPS, times.ratio(0, 1)))
              .with("evaluation s", times.seconds()[2])
              .with("evaluation GFLOP/s", scaled(evaluation / 1e9, times.inverse(2)))
              .with(
                  "evaluation of the ceiling",
                  scaled(evaluation / MatrixProduct.FLOPS, times.ratio(0, 2)))
              .with("build s", buildSeconds)
              .with("first training s", firstSeconds)
              .with("peak RSS MiB", BenchmarkMachine.peakResidentMebibytes())
              .with("CPU of others %", times.othersCpuPercent()));
    }
  }

  /**
   * Benchmarks one model size against the faster of eager and compiled PyTorch. On a CPU with
   * matrix units, it also compares bfloat16 with PyTorch's autocast.
   */
  public static List<Result> compare(int hidden, int threads, int rounds) throws Exception {
    Result plain = compare(Size.of(hidden), threads, rounds, Precision.FLOAT32);
    return MatrixUnits.existOn(Device.CPU)
        ? List.of(plain, compare(Size.of(hidden), threads, rounds, Precision.BFLOAT16))
        : List.of(plain);
  }

  private static Result compare(Size size, int threads, int rounds, Precision precision)
      throws Exception {
    try (StepProcess steps = new StepProcess(size, threads, precision);
        PyTorch eager = steps.peer(precision, false);
        PyTorch compiled = steps.peer(precision, true)) {
      List<Timed> timed = new ArrayList<>(steps.timed());
      timed.add(Timed.warmed("PyTorch's ceiling", 2, () -> eager.run("product")));
      for (String command : List.of("train ", "evaluate ")) {
        timed.add(
            Timed.warmed(command + "eagerly", 1, () -> eager.run(command + steps.nextCell())));
        timed.add(
            Timed.warmed(command + "compiled", 1, () -> compiled.run(command + steps.nextCell())));
      }
      Rounds times = Rounds.time(rounds, timed);
      int training = faster(times, 4, 5);
      int evaluation = faster(times, 6, 7);
      String title =
          precision == Precision.FLOAT32
              ? "Steps, compared with PyTorch "
              : "Steps in bfloat16, compared with autocast in PyTorch ";
      return Result.of(title + eager.version(), size.toString())
          .with("intra-op threads", steps.session.intraOpThreads())
          .with("inter-op threads", steps.session.interOpThreads())
          .with("training s", times.seconds()[1])
          .with("eager PyTorch", times.seconds()[4])
          .with("compiled PyTorch", times.seconds()[5])
          .with("times as fast", times.ratio(training, 1))
          .with("evaluation s", times.seconds()[2])
          .with("PyTorch's best", times.seconds()[evaluation])
          .with("times as fast in evaluation", times.ratio(evaluation, 2))
          .with(
              "training, of the ceiling of float32",
              scaled(size.trainingFlops() / MatrixProduct.FLOPS, times.ratio(0, 1)))
          .with("ceiling GFLOP/s", scaled(MatrixProduct.FLOPS / 1e9, times.inverse(0)))
          .with("PyTorch's GFLOP/s", scaled(MatrixProduct.FLOPS / 1e9, times.inverse(3)))
          .with("CPU of others %", times.othersCpuPercent());
    }
  }

  private PyTorch peer(Precision precision, boolean isCompiled) throws IOException {
    return PyTorch.start(
        precision,
        isCompiled,
        size.hidden(),
        size.batch(),
        size.steps(),
        size.vocabulary(),
        cores());
  }

  private static int faster(Rounds times, int one, int other) {
    double[] ratios = times.ratio(one, other);
    return Arrays.stream(ratios).filter(ratio -> ratio < 1).count() * 2 > ratios.length
        ? one
        : other;
  }

  /** Returns the number of cores that a step can use. */
  private int cores() {
    return Math.max(session.intraOpThreads(), session.interOpThreads());
  }

  private List<Timed> timed() throws Exception {
    return List.of(
        Timed.warmed("ceiling", 2, product::run),
        Timed.warmed("training", 2, this::train),
        Timed.warmed("evaluation", 2, this::evaluate));
  }

  private static double[] scaled(double factor, double[] values) {
    return Arrays.stream(values).map(value -> factor * value).toArray();
  }

  private void train() {
    advance(model.train(nextCell(), minibatch, LEARNING_RATE, counter));
  }

  private void advance(TrainingStep step) {
    if (!step.applied()) {
      throw new IllegalStateException("A training step was dropped, so its time is wrong.");
    }
  }

  private void evaluate() {
    if (!Double.isFinite(model.evaluate(nextCell(), minibatch, carry).totalLoss())) {
      throw new IllegalStateException("The loss is not finite, so the time is wrong.");
    }
  }

  private RecurrentCell nextCell() {
    return new RecurrentCell(
        architectures.propose(counter++, 1).get(0).architecture(), CellOutput.LEAVES);
  }

  @Override
  public void close() {
    architectures.close();
    model.close();
    product.close();
  }
}
