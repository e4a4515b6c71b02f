package org.actornas.benchmarks;

import com.fasterxml.jackson.databind.json.JsonMapper;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import org.actornas.benchmarks.harness.BenchmarkMachine;
import org.actornas.benchmarks.harness.PyTorch;
import org.actornas.benchmarks.harness.Result;
import org.actornas.benchmarks.harness.SupernetJobs;
import org.actornas.benchmarks.supernet.LayerChoices;
import org.actornas.benchmarks.supernet.LongTraining;
import org.actornas.benchmarks.supernet.PublishedModels;
import org.actornas.benchmarks.supernet.SmallTables;
import org.actornas.benchmarks.supernet.SupernetOptuna;
import org.actornas.benchmarks.tuning.ConditionsProcess;
import org.actornas.benchmarks.tuning.Optuna;
import org.actornas.benchmarks.tuning.OptunaProcess;
import org.actornas.tensorflow.NativeCache;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The benchmarks/run command. */
@Command(
    name = "benchmarks/run",
    description = "Measures speed and memory of the product on this machine.",
    mixinStandardHelpOptions = true,
    sortOptions = false)
public final class Benchmarks implements Callable<Integer> {
  private final PrintStream out = System.out;
  private final PrintStream err = System.err;

  @Option(
      names = "--only",
      split = ",",
      paramLabel = "PART",
      description =
          "Parts to measure: step, scaling, slow_worker, stopped, demo, writing, longer; one_stage and lookup, which need 7z and zpaq;"
              + " gpu, which needs PyTorch for CUDA, or without a GPU runs on a stand-in;"
              + " optuna, conditions and held_out, which need Optuna; pytorch, inference, worth,"
              + " supernet_optuna, checks, between_leases, two_nodes, choices, choices_optuna, bounds, small_tables, shrink, shrink_speed, shrink_quality, shrink_search, shrink_onnx and shrink_serving, which need PyTorch. Default: the first six.")
  private Set<Part> parts =
      EnumSet.of(Part.STEP, Part.SCALING, Part.SLOW_WORKER, Part.STOPPED, Part.DEMO, Part.WRITING);

  @Option(
      names = "--smoke",
      description = "Shortens the supernet's parts, only to see that they run.")
  private boolean smoke;

  @Option(
      names = "--tables",
      arity = "1..*",
      paramLabel = "CSV",
      description = "Tables of results for optuna, which may be compressed by gzip.")
  private List<Path> tables = new ArrayList<>();

  @Option(
      names = "--curves",
      arity = "1..*",
      paramLabel = "CSV",
      description = "Tables of learning curves for conditions.")
  private List<Path> curves = new ArrayList<>();

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description =
          "Folder of the data sets for shrink, shrink_speed, shrink_quality, shrink_search, shrink_onnx and shrink_serving. Default: ${DEFAULT-VALUE}.")
  private Path data = Path.of("data");

  @Option(
      names = "--texts",
      arity = "1..*",
      paramLabel = "PATH",
      description =
          "Files or folders for gpu, one_stage, lookup, longer, worth and writing. Default: the demo's text, and for writing a generated log.")
  private List<String> texts = List.of();

  @Option(
      names = "--sizes",
      split = ",",
      paramLabel = "H",
      description = "Hidden units for step and pytorch: 64, 200, 650, 1000. Default: all.")
  private List<String> sizes = Part.STEP.variants();

  @Option(
      names = "--threads",
      paramLabel = "N",
      description =
          "TensorFlow's threads in an operation. Default: 0, which means the product's own choice.")
  private int threads;

  @Option(
      names = "--rounds",
      paramLabel = "N",
      description = "Rounds of the repeated measurements. Default: ${DEFAULT-VALUE}.")
  private int rounds = 15;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "Folder for results.json, results.md and runs.")
  private Path directory = Path.of("benchmarks", "results");

  private Benchmarks() {}

  public static void main(String[] arguments) {
    NativeCache.choose();
    System.exit(
        new CommandLine(new Benchmarks())
            .setCaseInsensitiveEnumValuesAllowed(true)
            .execute(arguments));
  }

  @Override
  public Integer call() throws IOException, InterruptedException, ExecutionException {

    Set<Part> supernet = EnumSet.range(Part.CHECKS, Part.SUPERNET_OPTUNA);
    supernet.retainAll(parts);
    if ((!Collections.disjoint(parts, EnumSet.of(Part.PYTORCH, Part.INFERENCE, Part.WORTH))
            || !supernet.isEmpty())
        && !PyTorch.imports(SupernetJobs.PYTHON, "torch")) {
      err.println("benchmarks: PyTorch was not found. Set NAS_PYTORCH to a Python that has it.");
      return 1;
    }
    if ((parts.contains(Part.OPTUNA)
            || parts.contains(Part.CONDITIONS)
            || parts.contains(Part.HELD_OUT)
            || parts.contains(Part.SUPERNET_OPTUNA))
        && !Optuna.isInstalled()) {
      err.println(
          "benchmarks: Optuna was not found. Install optuna, cmaes, pytorch-cpu, scipy and greenlet from conda-forge, and set NAS_OPTUNA to their Python.");
      return 1;
    }
    Files.createDirectories(directory);
    Map<String, String> conditions =
        BenchmarkMachine.conditions(System.getProperty("benchmarks.commit", "unknown"));
    List<Result> results = new ArrayList<>();
    for (Part part : EnumSet.copyOf(parts)) {
      for (String variant : variants(part)) {
        say(part, variant);
        results.addAll(part.run(variant, rounds, threads, directory));
      }
    }
    if (parts.contains(Part.OPTUNA)) {
      say(Part.OPTUNA, tables.isEmpty() ? "without tables; name them with --tables" : "");
      results.addAll(OptunaProcess.measure(tables, directory));
    }
    if (parts.contains(Part.CONDITIONS)) {
      say(Part.CONDITIONS, curves.isEmpty() ? "without curves; name them with --curves" : "");
      results.addAll(ConditionsProcess.measure(curves, directory));
    }
    if (parts.contains(Part.HELD_OUT)) {
      say(Part.HELD_OUT, "");
      results.addAll(ConditionsProcess.measureHeldOut(directory));
    }
    for (Part part : supernet) {
      results.addAll(measureSupernet(part));
    }
    StringBuilder markdown = new StringBuilder("Medians, with quartiles in brackets.\n\n");
    conditions.forEach((name, value) -> markdown.append("- %s: %s\n".formatted(name, value)));
    markdown.append(Result.markdown(results));
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("conditions", conditions);
    json.put("results", results);
    new JsonMapper()
        .writerWithDefaultPrettyPrinter()
        .writeValue(directory.resolve("results.json").toFile(), json);
    Files.writeString(directory.resolve("results.md"), markdown);
    out.print(markdown);
    return 0;
  }

  /** Prints each result at once, because a part takes up to twenty minutes. */
  private List<Result> measureSupernet(Part part)
      throws IOException, InterruptedException, ExecutionException {
    SupernetJobs jobs =
        new SupernetJobs(Files.createTempDirectory(directory.toAbsolutePath(), "supernet-"), smoke);
    say(part, "in " + jobs.folder());
    List<Result> results = new CopyOnWriteArrayList<>();
    Consumer<Result> shown =
        result -> {
          err.println("benchmarks: " + result.summary());
          results.add(result);
        };
    switch (part) {
      case CHOICES -> LayerChoices.measure(jobs, shown);
      case CHOICES_OPTUNA -> LayerChoices.measureRivals(jobs, shown);
      case BOUNDS -> LayerChoices.measureBounds(jobs, shown);
      case CHECKS -> PublishedModels.measure("call_checks.py", jobs, data, shown);
      case BETWEEN_LEASES -> LongTraining.measureLeases(jobs, shown);
      case TWO_NODES -> LongTraining.measureNodes(jobs, shown);
      case SMALL_TABLES -> SmallTables.measure(jobs, shown);
      case SHRINK -> PublishedModels.measure(jobs, data, shown);
      case SHRINK_SPEED -> PublishedModels.measure("published_speed.py", jobs, data, shown);
      case SHRINK_QUALITY -> PublishedModels.measure("published_quality.py", jobs, data, shown);
      case SHRINK_SEARCH -> PublishedModels.measure("published_search.py", jobs, data, shown);
      case SHRINK_ONNX -> PublishedModels.measure("published_onnx.py", jobs, data, shown);
      case SHRINK_SERVING -> PublishedModels.measure("published_serving.py", jobs, data, shown);
      case SUPERNET_OPTUNA -> SupernetOptuna.measure(jobs, shown);
      default -> throw new IllegalArgumentException(part + " measures no supernet");
    }
    return results;
  }

  private List<String> variants(Part part) {
    if (part == Part.STEP || part == Part.PYTORCH) {
      return sizes;
    } else if (!texts.isEmpty()
        && Set.of(Part.GPU, Part.WORTH, Part.ONE_STAGE, Part.LOOKUP, Part.LONGER, Part.WRITING)
            .contains(part)) {
      return texts;
    }
    return part.variants();
  }

  private void say(Part part, String variant) {
    err.printf("benchmarks: %s %s%n", part.name().toLowerCase(Locale.ROOT), variant);
  }
}
