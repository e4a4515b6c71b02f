package org.actornas.benchmarks.steps;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.actornas.benchmarks.harness.ProductSettings;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.Rounds;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.model.CellModel;
import org.actornas.languagemodel.training.model.CellShape;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.random.CounterRandom.Purpose;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SearchParts;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.Gpus;
import org.actornas.text.corpus.Minibatch;
import org.actornas.worker.engine.Engine;

/** Times the steps of the paper's model on a GPU, or the host's work for them on the stand-in. */
final class GpuSteps {
  static final Device GPU = Device.gpu(0);
  static final String STEP = "a step of the shared weights";
  static final String EVALUATION = "an evaluation";

  private static final int ROUNDS = 5;
  private static final int STEPS = 40;

  private final SearchParts parts;
  private final String table;
  private final List<Architecture> cells;
  private final List<Result> results = new ArrayList<>();

  private GpuSteps(SearchParts parts, String precision) {
    this.parts = parts;
    this.table =
        "The paper's model on %s, in %s".formatted(Gpus.model(GPU).orElseThrow().name(), precision);
    this.cells =
        IntStream.range(0, STEPS)
            .mapToObj(i -> parts.config().space().draw(parts.random().at(Purpose.ARCHITECTURE, i)))
            .toList();
  }

  /** Prints the table for each precision that is an argument. */
  public static void main(String[] arguments) throws Exception {
    for (String precision : arguments) {
      System.out.print(Result.markdown(measure(precision)));
    }
  }

  static List<Result> measure(String precision) throws Exception {
    SearchConfig config = ProductSettings.large().with("tensorflow.precision", precision).resolve();
    var _ = Gpus.open(config.session(GPU), config.gpuMath());
    GpuSteps steps = new GpuSteps(ProductSettings.parts(config), precision);
    steps.shared();
    steps.fromScratch();
    return steps.results;
  }

  private void shared() throws Exception {
    Work.TrainShared lease =
        new Work.TrainShared(cells, new StreamCursor(0, 0, new float[0]), 1, 0, false);
    List<BlockValue> base = ProductSettings.initialWeights(parts);
    try (Engine engine = parts.engine(GPU, new AtomicLong())) {
      engine.install(base);
      time(STEP, STEPS, () -> engine.train(lease, List.of(), () -> {}));
      time(
          EVALUATION,
          STEPS,
          () ->
              cells.forEach(
                  cell -> engine.evaluate(new Work.Evaluate(List.of(cell), 0), 0, () -> {})));
      time(
          "the same, among several cells",
          STEPS,
          () -> engine.evaluate(new Work.Evaluate(cells, 0), 0, () -> {}));
      Work.TrainShared oneStep =
          new Work.TrainShared(cells.subList(0, 1), lease.cursor(), 1, 0, false);
      time(
          "the end of a lease that has changed all weights",
          1,
          () -> engine.train(oneStep, base, () -> {}));
    }
  }

  private void fromScratch() throws Exception {
    SearchConfig config = parts.config();
    TrainingSettings scratch = config.training();
    int batch = scratch.sizes().batch();
    CellShape shape =
        new CellShape(
            RecurrentCell.of(cells.getFirst().decisions()),
            config.recipe().sharedModel(config.corpus().maxVocabulary()).shape());
    int[] words = IntStream.range(0, batch * scratch.sizes().steps()).toArray();
    Minibatch text = new Minibatch(scratch.sizes().steps(), batch, words, words);
    try (CellModel model =
        new CellModel(
            shape,
            batch,
            scratch.regularization(),
            scratch.method(),
            config.session(GPU),
            parts.random())) {
      model.initialize(parts.random(), () -> new float[shape.sizes().vocabulary()]);
      time(
          "a step from scratch",
          STEPS,
          () -> IntStream.range(0, STEPS).forEach(step -> model.train(text, 1, step)));
    }
  }

  /** Times an action that does the subject several times. Its first call compiles. */
  private void time(String subject, int count, Rounds.Action action) throws Exception {
    double first = Rounds.seconds(action);
    List<String> counters =
        StandIn.isUsed() ? List.of("launches", "uploads", "uploaded_bytes") : List.of();
    List<Double> before = counters.stream().map(StandIn::counter).toList();
    double[] seconds =
        Rounds.time(ROUNDS, List.of(new Rounds.Timed(subject, () -> Rounds.seconds(action))))
            .seconds()[0];
    Result result =
        Result.of(table, subject)
            .with("ms", Arrays.stream(seconds).map(time -> 1000 * time / count).toArray())
            .with("first call, s", first);
    for (int i = 0; i < counters.size(); i++) {
      result.with(
          counters.get(i).replace('_', ' '),
          (StandIn.counter(counters.get(i)) - before.get(i)) / ROUNDS / count);
    }
    results.add(result);
  }
}
