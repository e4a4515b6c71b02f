package org.actornas.benchmarks.steps;

import com.sun.jna.NativeLibrary;
import com.sun.jna.Pointer;
import java.util.ArrayList;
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
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.protocol.work.Work;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SearchParts;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.Gpus;
import org.actornas.text.corpus.Minibatch;
import org.actornas.worker.engine.Engine;

/**
 * Measures the host's work for a GPU at the paper's sizes. {@code .ci/gpu} starts it on the
 * stand-in for CUDA, whose kernels take no time. The argument is the precision.
 */
final class GpuHostProcess {
  private static final Device GPU = Device.gpu(0);
  private static final int ROUNDS = 3;

  private GpuHostProcess() {}

  public static void main(String[] arguments) throws Exception {
    SearchConfig config =
        ProductSettings.large().with("tensorflow.precision", arguments[0]).resolve();
    var _ = Gpus.open(config.session(GPU), config.gpuMath());
    SearchParts parts = ProductSettings.parts(config);
    List<Result> results = new ArrayList<>(List.of(fromScratch(parts)));
    results.addAll(shared(parts, 20));
    results.addAll(shared(parts, 80));
    System.out.print(Result.markdown(results));
  }

  private static Result fromScratch(SearchParts parts) throws Exception {
    SearchConfig config = parts.config();
    TrainingSettings scratch = config.training();
    int batch = scratch.sizes().batch();
    CellShape shape =
        new CellShape(
            RecurrentCell.of(cells(parts, 1).get(0).decisions()),
            config.recipe().sharedModel(config.corpus().maxVocabulary()).shape());
    int[] words = new int[batch * scratch.sizes().steps()];
    Minibatch text = new Minibatch(scratch.sizes().steps(), batch, words, words);
    float[] state = new float[batch * shape.sizes().hidden()];
    try (CellModel model =
        new CellModel(
            shape, batch, scratch.regularization(), config.session(GPU), parts.random())) {
      model.write(CellModel.Weights.CURRENT, shape.initialWeights(parts.random(), 0.1f));
      return measure("a step from scratch", () -> model.train(text, state, 1, 0));
    }
  }

  private static List<Result> shared(SearchParts parts, int steps) throws Exception {
    List<Architecture> cells = cells(parts, steps);
    StreamCursor cursor = new StreamCursor(0, 0, new float[0]);
    Work.TrainShared alone = new Work.TrainShared(cells, cursor, 1, 0, false);
    Work.TrainShared inRound = new Work.TrainShared(cells, cursor, 1, 0, true);
    List<BlockName> used = parts.blocksOf(alone);
    List<BlockValue> base =
        ProductSettings.initialWeights(parts).stream()
            .filter(block -> used.contains(block.name()))
            .toList();
    try (Engine engine = parts.engine(GPU, new AtomicLong())) {
      engine.install(base);
      return List.of(
          measure(steps + " shared steps", () -> engine.train(alone, List.of(), () -> {})),
          measure("their lease, with one worker", () -> engine.train(alone, base, () -> {})),
          measure(
              "their lease, in a round",
              () -> {
                engine.install(base);
                engine.train(inRound, base, () -> {});
              }));
    }
  }

  private static List<Architecture> cells(SearchParts parts, int count) {
    return IntStream.range(0, count)
        .mapToObj(i -> parts.config().space().draw(parts.random().at(Purpose.ARCHITECTURE, i)))
        .toList();
  }

  private static Result measure(String subject, Rounds.Action action) throws Exception {
    action.run();
    double uploads = counter("uploads");
    double up = counter("uploaded_bytes");
    double down = counter("downloaded_bytes");
    Rounds times =
        Rounds.time(ROUNDS, List.of(new Rounds.Timed(subject, () -> Rounds.seconds(action))));
    return Result.of("The host's work on a stand-in for CUDA", subject)
        .with("seconds", times.seconds()[0])
        .with("uploads", (counter("uploads") - uploads) / ROUNDS)
        .with("MB to the device", (counter("uploaded_bytes") - up) / ROUNDS / 1e6)
        .with("MB to the host", (counter("downloaded_bytes") - down) / ROUNDS / 1e6);
  }

  static double counter(String name) {
    return (double) variable(name).getLong(0);
  }

  static Pointer variable(String name) {
    return NativeLibrary.getInstance("libcuda.so.1").getGlobalVariableAddress(name);
  }
}
