package org.actornas.search.problem;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import org.actornas.programs.command.ProgramMissingException;
import org.actornas.programs.command.ProgramSettings;
import org.actornas.programs.files.CodeFolder;
import org.actornas.programs.files.ScriptHash;
import org.actornas.programs.process.ProgramVariables;
import org.actornas.programs.process.Supervisor;
import org.actornas.programs.trial.TrialFileNames;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.log.Labelled;
import org.actornas.runs.CodeVersion;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.search.config.PrecisionChoice;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.config.TrialResources;
import org.actornas.tensorflow.Device;
import org.actornas.worker.engine.Workload;

/**
 * The program that evaluates a search's architectures: either the user's program or {@code nas
 * train}, which trains each cell from scratch.
 */
public final class SearchProgram {

  private SearchProgram() {}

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
    command.addAll(List.of("--out", ".", "--run-id", "training"));
    String text = config.corpus().path();
    command.add("--data=" + (config.corpus().isGlosses() ? text : Path.of(text).toAbsolutePath()));
    Map<String, String> keys = new TreeMap<>(config.trainingSettings());
    keys.putAll(config.readingSettings());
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
    require(config, new StartFolder(config).ofNewSearch(), config.command());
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
