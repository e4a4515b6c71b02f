package org.actornas.search.problem;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.actornas.checkpoint.Disk;
import org.actornas.programs.command.ProgramMissingException;
import org.actornas.programs.command.ProgramSettings;
import org.actornas.programs.files.CodeFolder;
import org.actornas.programs.files.ScriptHash;
import org.actornas.programs.process.ProgramVariables;
import org.actornas.programs.process.Supervisor;
import org.actornas.programs.supernet.Caller;
import org.actornas.programs.trial.TrialFileNames;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.log.Labelled;
import org.actornas.runs.CodeVersion;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.search.config.PrecisionChoice;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.config.TrialResources;
import org.actornas.search.config.UnusedKeys;
import org.actornas.tensorflow.Device;
import org.actornas.worker.engine.Engine;
import org.actornas.worker.engine.ExplainedFailureException;
import org.actornas.worker.engine.UnfitEngineException;
import org.actornas.worker.engine.Workload;

/**
 * The program that evaluates a search's architectures: either the user's program or {@code nas
 * train}, which trains each cell from scratch.
 */
public final class SearchProgram {

  /** The variable by which a Python call lets the command reach its own process. */
  private static final String RELAY = "ACTORNAS_RELAY";

  private SearchProgram() {}

  /** Whether the command only leads to a Python call, which has the function or the model. */
  public static boolean isRelay(SearchConfig config) {
    return config.command().stream().anyMatch(word -> word.contains("${" + RELAY + ":?"));
  }

  /** Returns the settings for running the program on a device. */
  static ProgramSettings settings(SearchConfig config, Device device) {
    return config.evaluation().kind().program(config, device);
  }

  /** Returns the supervisor of a worker's program, which gets the worker's devices and threads. */
  static Supervisor supervisor(SearchConfig config, Workload.Seat seat) {
    Device device = seat.session().device();
    TrialResources resources = TrialResources.of(config);
    int cores = config.evaluation().trial().cores();
    String visible = System.getenv().getOrDefault("CUDA_VISIBLE_DEVICES", "");
    Map<String, String> variables =
        new HashMap<>(ProgramVariables.environment(resources.devices(device), visible));
    int all = Runtime.getRuntime().availableProcessors();
    variables.putAll(
        cores > 0
            ? ProgramVariables.threadsFor(cores)
            : ProgramVariables.threads(all, resources.count(), System.getenv()));
    return new Supervisor(settings(config, device), variables, seat.progress()::incrementAndGet)
        .recording(versions(config));
  }

  private static Supplier<String> versions(SearchConfig config) {
    Path start = config.evaluation().program().folders().start();
    String snapshot = config.workers().comeAndGo() ? config.shipping().version().snapshot() : "";
    ScriptHash script =
        new ScriptHash(
            config.command(), start, file -> snapshot.isEmpty() || !CodeFolder.has(start, file));
    return () -> new CodeVersion(snapshot, script.text()).text();
  }

  /**
   * Returns the command that trains the cell in {@code architecture.json}, or resumes its training.
   */
  static List<String> training(SearchConfig config, Device device) {
    List<String> command = new ArrayList<>(List.of("nas", "train", "--json"));
    command.addAll(List.of("--architecture", TrialFileNames.ARCHITECTURE));
    command.addAll(List.of("--out", ".", "--run-id", "training", "--workers", "1"));
    String text = config.corpus().path();
    command.add("--data=" + (config.corpus().isGlosses() ? text : Path.of(text).toAbsolutePath()));
    Map<String, String> keys = new TreeMap<>(config.trainingSettings());
    keys.putAll(config.readingSettings());
    UnusedKeys.of(config).forEach(unused -> keys.keySet().removeIf(unused::contains));
    keys.put("nas.run.recipe", config.recipe().name().label());
    // CUDA hides all other GPUs, so this one has the number 0
    keys.put("nas.workers.devices", device.isGpu() ? "gpu:0" : device.text());
    int cores = config.evaluation().trial().cores();
    int most = cores == 0 ? Integer.MAX_VALUE : cores;
    keys.put(
        "nas.tensorflow.intra-op-threads",
        Integer.toString(Math.min(most, config.threads().intraOp())));
    keys.put(
        "nas.tensorflow.inter-op-threads",
        Integer.toString(Math.min(most, config.threads().interOp())));
    keys.put("nas.tensorflow.gpu-math", Labelled.labelOf(config.gpuMath()));
    keys.put("nas.tensorflow.compile", Labelled.labelOf(config.compileInTime()));
    keys.put(PrecisionChoice.KEY, Labelled.labelOf(config.precision()));
    keys.forEach((key, value) -> command.addAll(List.of("--set", key + "=" + value)));
    return command;
  }

  /** Returns the decisions that the user's command may name in braces. */
  public static List<SearchSpace.Decision> placeholders(SearchConfig config) {
    return config.hasCommand()
            && config.evaluation().trial().placeholders()
            && !config.searchesCells()
        ? config.space().decisions()
        : List.of();
  }

  /**
   * Checks that this machine has the program, if the search needs one.
   *
   * @throws SearchFailedException if the program is missing; the message says where it was expected
   */
  public static void require(SearchConfig config) throws SearchFailedException {
    Path start = new StartFolder(config).ofNewSearch();
    requireCaller(config, start);
    require(config, start, config.command());
  }

  /**
   * Checks that the user's supernet starts and builds its model. Extending a finished search sets
   * its model aside, so a fault such as a missing package must show before that.
   */
  public static void requireModel(SearchConfig config, Workload workload)
      throws SearchFailedException, IOException {
    if (workload.supernet().isEmpty() || !config.hasCommand() || isRelay(config)) {
      return;
    }
    Path scratch = Files.createTempDirectory("nas-supernet-");
    Workload.Seat seat =
        new Workload.Seat(
            config.session(config.workers().device(0)),
            new AtomicLong(),
            scratch,
            Optional.empty());
    try (Engine engine = workload.engine(seat)) {
      var _ = engine.initialValues();
    } catch (ExplainedFailureException | UnfitEngineException e) {
      throw new SearchFailedException(
          Reason.CONFIGURATION,
          "the run stays as it is, because its program fails: " + e.getMessage(),
          e);
    }
    Disk.deleteAll(scratch); // after a failure, the message names the program's output in it
  }

  /** On a cluster, the last word of a Python call's command is a file that the call deletes. */
  private static void requireCaller(SearchConfig config, Path start) throws SearchFailedException {
    Caller caller = config.caller();
    boolean isAbsent =
        isRelay(config)
            ? System.getenv(RELAY) == null
            : caller != Caller.NONE && Files.notExists(start.resolve(config.command().getLast()));
    if (isAbsent) {
      throw new SearchFailedException(
          Reason.CONFIGURATION,
          "only %s can continue this search, because the run lacks the function and the data. Repeat that call%s with this run's name"
              .formatted(
                  caller == Caller.NONE ? "actornas.search" : caller.function(),
                  caller == Caller.SHRINK ? ", or nas shrink," : ""));
    }
  }

  public static void require(SearchConfig config, Path start, List<String> command)
      throws SearchFailedException {
    ProgramSettings program = settings(config, Device.CPU);
    if (program.command().isEmpty()) {
      return;
    }
    FoundDevices.requireAllotted(config);
    try {
      ProgramSettings there =
          program.startedIn(start, config.hasCommand() ? command : program.command());
      there.requireProgram(ProgramVariables.environment(List.of(Device.CPU), ""));
    } catch (ProgramMissingException e) {
      String key = config.hasCommand() ? "nas.evaluation.command" : "nas.evaluation.kind = scratch";
      throw new SearchFailedException(Reason.CONFIGURATION, key + ": " + e.getMessage(), e);
    }
  }
}
