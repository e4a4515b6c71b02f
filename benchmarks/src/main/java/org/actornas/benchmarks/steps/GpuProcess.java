package org.actornas.benchmarks.steps;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.actornas.benchmarks.harness.NasCommand;
import org.actornas.benchmarks.harness.ProductSettings;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.Spread;
import org.actornas.benchmarks.harness.SupernetJobs;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.model.ModelSettings;
import org.actornas.languagemodel.model.ProbeStep;
import org.actornas.languagemodel.model.SharedModel;
import org.actornas.protocol.random.CounterRandom.Purpose;
import org.actornas.protocol.weights.BlockName;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.problem.SearchParts;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.Gpus;
import org.actornas.tensorflow.Precision;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Split;
import org.actornas.text.corpus.Streams;

/**
 * The benchmark of GPUs: the paper's step, a reward and an epoch beside compiled PyTorch, and the
 * distance of the GPU's results from the CPU's. The stand-in for CUDA gives only the host's work.
 */
public final class GpuProcess {
  private static final int COMPARED_STEPS = 2;

  private GpuProcess() {}

  /**
   * Measures all of it.
   *
   * @param text the corpus of the search
   */
  public static List<Result> measure(String text, Path directory) throws Exception {
    // The other processes run first, because TensorFlow never gives back a GPU's memory.
    SearchConfig config = ProductSettings.large().resolve();
    List<double[]> peer = StandIn.isUsed() ? List.of() : peer(config);
    Epoch epoch = search(text, Files.createTempDirectory(directory, "gpu-"));
    List<Result> steps = GpuSteps.measure("bfloat16");
    List<Result> results = new ArrayList<>(steps);
    int minibatches = config.search().shared().minibatches();
    int rewards = config.search().controller().steps();
    String table = "The preset paper on " + Gpus.model(GpuSteps.GPU).orElseThrow().name();
    results.add(
        Result.of(table, "ours, with dropout and the policy")
            .with(
                "step, ms",
                steps.getFirst().values().getOrDefault("ms", Spread.of(Double.NaN)).median())
            .with("reward, ms", 1000 * epoch.rewarding() / rewards)
            .with("epoch, s", epoch.whole()));
    if (StandIn.isUsed()) {
      return results;
    }
    double step = peer.get(0)[0];
    double evaluation = peer.get(1)[0];
    results.add(
        Result.of(table, "PyTorch, compiled, in a CUDA graph, without either")
            .with("step, ms", step)
            .with("reward, ms", evaluation)
            .with("epoch, s", (minibatches * step + rewards * evaluation) / 1000));
    results.addAll(GpuSteps.measure("float32"));
    results.addAll(distances(config));
    return results;
  }

  private static List<double[]> peer(SearchConfig config) throws Exception {
    ModelSettings model = config.recipe().sharedModel(config.corpus().maxVocabulary());
    Path script = Path.of(System.getProperty("benchmarks.peer")).resolveSibling("gpu_step.py");
    String[] command =
        Stream.of(
                SupernetJobs.PYTHON,
                script,
                model.shape().hidden(),
                model.batch(),
                model.steps(),
                model.shape().vocabulary())
            .map(String::valueOf)
            .toArray(String[]::new);
    return NasCommand.run(command).stream()
        .map(line -> Arrays.stream(line.split(" ", -1)).mapToDouble(Double::parseDouble).toArray())
        .toList();
  }

  /** The seconds of an epoch, and of its controller steps. */
  private record Epoch(double whole, double rewarding) {}

  /** Runs two epochs of the preset, and times the second, in which the policy reconstructs. */
  private static Epoch search(String text, Path runs) throws Exception {
    var _ =
        NasCommand.run(
            NasCommand.OWN,
            "run",
            "--preset=paper",
            "--data=" + text,
            "--out=" + runs,
            "--run-id=paper",
            "--epochs=2",
            "--set=workers.devices=" + GpuSteps.GPU,
            "--set=tensorflow.precision=bfloat16",
            "--set=corpus.vocabulary.max-size=10000",
            "--set=memory-buffer.first-epoch=1",
            "--set=memory-buffer.reconstruct-from-epoch=2",
            "--set=search.final-samples=1");
    Map<String, Instant> began = new HashMap<>();
    try (Stream<Path> logs = Files.list(runs.resolve("paper/logs"))) {
      for (Path log : logs.toList()) {
        for (String line : Files.readAllLines(log)) {
          JsonNode event = new JsonMapper().readTree(line);
          if (event.path("event").asText().equals("phase-started")
              && event.path("epoch").asInt() == 2) {
            began.put(event.path("phase").asText(), Instant.parse(event.path("time").asText()));
          }
        }
      }
    }
    return new Epoch(seconds(began, "shared", "epoch-end"), seconds(began, "controller", "memory"));
  }

  private static double seconds(Map<String, Instant> began, String from, String to) {
    return Duration.between(
                Objects.requireNonNull(began.get(from)), Objects.requireNonNull(began.get(to)))
            .toNanos()
        / 1e9;
  }

  private static List<Result> distances(SearchConfig config) throws Exception {
    ProbeStep right = steps(config, new SessionSettings(Device.CPU, config.threads().intraOp(), 1));
    List<Result> results = new ArrayList<>();
    for (Precision precision : Precision.values()) {
      ProbeStep compiled =
          steps(
              config, new SessionSettings(GpuSteps.GPU, config.threads().intraOp(), 2, precision));
      results.add(
          Result.of(
                  "The relative distance from the CPU's float32, after %d steps without dropout"
                      .formatted(COMPARED_STEPS),
                  precision.name().toLowerCase(Locale.ROOT))
              .with("loss", Math.abs(compiled.loss() / right.loss() - 1))
              .with("the worst block's change", compiled.gradientError(right)));
    }
    return results;
  }

  private static ProbeStep steps(SearchConfig config, SessionSettings session) throws Exception {
    SearchParts parts = ProductSettings.parts(config);
    ModelSettings paper = config.recipe().sharedModel(config.corpus().maxVocabulary());
    Regularization none =
        Regularization.none(
            paper.regularization().maxHiddenNorm(), paper.regularization().maxGradientNorm());
    Streams text = config.corpus().load().streams(Split.TRAIN, paper.batch());
    List<RecurrentCell> cells =
        IntStream.range(0, COMPARED_STEPS)
            .mapToObj(
                i ->
                    RecurrentCell.of(
                        config
                            .space()
                            .draw(parts.random().at(Purpose.ARCHITECTURE, i))
                            .decisions()))
            .toList();
    List<BlockName> used = paper.shape().touchedBy(cells);
    try (SharedModel model =
        new SharedModel(
            new ModelSettings(paper.shape(), paper.batch(), paper.steps(), none),
            session,
            parts.random())) {
      model.write(ProductSettings.initialWeights(parts));
      used.forEach(model.deltas()::mark);
      for (int i = 0; i < COMPARED_STEPS; i++) {
        model.enqueue(
            cells.get(i),
            text.at(i * paper.steps(), paper.steps()),
            config.search().shared().learningRate().at(1),
            i);
      }
      return new ProbeStep(
          model.state().totals().loss(),
          used.stream().map(block -> model.deltas().take(block, false)).toList(),
          0);
    }
  }
}
