package org.actornas.benchmarks;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.actornas.benchmarks.demo.InferenceProcess;
import org.actornas.benchmarks.demo.OneStageProcess;
import org.actornas.benchmarks.demo.StoppedProcess;
import org.actornas.benchmarks.demo.WorthProcess;
import org.actornas.benchmarks.demo.WritingProcess;
import org.actornas.benchmarks.harness.ForkedJvm;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.steps.GpuProcess;
import org.actornas.benchmarks.steps.StepProcess;
import org.actornas.benchmarks.workers.ScalingProcess;
import org.actornas.benchmarks.workers.SlowWorkerProcess;
import org.actornas.languagemodel.ConfiguredCorpus;

/** The parts of the benchmarks. Each variant of a part runs in a JVM of its own. */
enum Part {
  STEP,
  PYTORCH,
  GPU,
  SCALING,
  SLOW_WORKER,
  STOPPED,
  DEMO,
  ONE_STAGE,
  LOOKUP,
  LONGER,
  WRITING,
  INFERENCE,
  WORTH,
  OPTUNA,
  CONDITIONS,
  HELD_OUT,
  CHECKS,
  BETWEEN_LEASES,
  TWO_NODES,
  SHRINK,
  SHRINK_SPEED,
  SHRINK_QUALITY,
  SHRINK_SEARCH,
  SHRINK_ONNX,
  SHRINK_SERVING,
  CHOICES,
  CHOICES_OPTUNA,
  BOUNDS,
  SMALL_TABLES,
  SUPERNET_OPTUNA;

  /** A round of inference takes a minute, so it has fewer rounds. */
  private static final int MAX_LONG_ROUNDS = 7;

  List<String> variants() {
    return switch (this) {
      case STEP, PYTORCH -> List.of("64", "200", "650", "1000");
      case DEMO -> List.of("");
      case SCALING, STOPPED, INFERENCE -> List.of("4");
      case SLOW_WORKER -> List.of("4", "5");
      case GPU, WORTH, ONE_STAGE, LOOKUP, LONGER -> List.of(ConfiguredCorpus.GLOSSES);
      case WRITING -> List.of(WritingProcess.LOG);
      case OPTUNA,
          CONDITIONS,
          HELD_OUT,
          CHECKS,
          BETWEEN_LEASES,
          TWO_NODES,
          SHRINK,
          SHRINK_SPEED,
          SHRINK_QUALITY,
          SHRINK_SEARCH,
          SHRINK_ONNX,
          SHRINK_SERVING,
          CHOICES,
          CHOICES_OPTUNA,
          BOUNDS,
          SMALL_TABLES,
          SUPERNET_OPTUNA ->
          List.of();
    };
  }

  private Map<String, String> environment() {
    return List.of(STEP, PYTORCH).contains(this) ? StepProcess.ENVIRONMENT : Map.of();
  }

  /**
   * Runs a variant in a new JVM.
   *
   * @param directory the folder for runs
   */
  List<Result> run(String variant, int rounds, int threads, Path directory)
      throws IOException, InterruptedException {
    Path file = Files.createTempFile("benchmark", ".json");
    try {
      var _ =
          ForkedJvm.run(
              Forked.class,
              Stream.of(name(), variant, rounds, threads, directory, file)
                  .map(String::valueOf)
                  .toList(),
              environment());
      return Arrays.asList(new ObjectMapper().readValue(file.toFile(), Result[].class));
    } finally {
      Files.delete(file);
    }
  }

  private List<Result> measure(String variant, int rounds, int threads, Path directory)
      throws Exception {
    int longRounds = Math.min(rounds, MAX_LONG_ROUNDS);
    return switch (this) {
      case STEP -> StepProcess.measure(Integer.parseInt(variant), threads, rounds);
      case PYTORCH -> StepProcess.compare(Integer.parseInt(variant), threads, rounds);
      case GPU -> GpuProcess.measure(variant, directory);
      case SCALING -> ScalingProcess.measure(variant);
      case SLOW_WORKER -> SlowWorkerProcess.measure(variant);
      case STOPPED -> StoppedProcess.measure(variant, directory);
      case DEMO -> OneStageProcess.measureDemo(directory);
      case ONE_STAGE -> OneStageProcess.measure(variant, directory);
      case LOOKUP -> OneStageProcess.measureLookup(variant, directory);
      case LONGER -> OneStageProcess.measureLonger(variant, directory);
      case WRITING -> WritingProcess.measure(variant, directory);
      case INFERENCE -> InferenceProcess.measure(variant, longRounds, directory);
      case WORTH -> WorthProcess.measure(variant, directory);
      default -> throw new IllegalArgumentException(this + " has no variants");
    };
  }

  /** The main class of the new JVM. */
  static final class Forked {
    private Forked() {}

    /**
     * Measures a variant and writes its {@link Result}s to a file.
     *
     * @param arguments the part, the variant, the number of rounds, the number of TensorFlow
     *     threads, the folder for runs, and the output file
     */
    public static void main(String[] arguments) throws Exception {
      List<Result> results =
          Part.valueOf(arguments[0])
              .measure(
                  arguments[1],
                  Integer.parseInt(arguments[2]),
                  Integer.parseInt(arguments[3]),
                  Path.of(arguments[4]));
      new ObjectMapper().writeValue(Path.of(arguments[5]).toFile(), results);
      System.exit(0);
    }
  }
}
