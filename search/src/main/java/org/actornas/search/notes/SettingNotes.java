package org.actornas.search.notes;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.actornas.languagemodel.training.model.Sizing;
import org.actornas.programs.command.CommandPaths;
import org.actornas.programs.command.ProgramSettings;
import org.actornas.programs.command.ProgramSettings.WorkingDirectory;
import org.actornas.programs.trial.TrialSettings;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.log.LogEvent;
import org.actornas.runs.plan.AuxiliaryTask;
import org.actornas.runs.plan.StrategyName;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.PrecisionChoice;
import org.actornas.search.config.ProblemKind;
import org.actornas.search.config.ProblemKind.Keys;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.config.TrialResources;
import org.actornas.search.config.UnusedKeys;
import org.actornas.tensorflow.CudaDriver;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.Gpus;
import org.actornas.tensorflow.MatrixUnits;
import org.slf4j.LoggerFactory;

/**
 * Finds the settings of a search that have no effect, or one that is easy to overlook. It needs the
 * configuration as written, before {@link ResolvedConfig#on} fills in values.
 */
public final class SettingNotes {
  private static final String DEVICES = "workers.devices";

  private static final String SHARED_WEIGHTS =
      """
      model regularization weights workers.train-at-once evaluation.batch-size
      evaluation.split-streams policy.max-lag policy.max-staleness policy.steps-per-update
      policy.fewest-updates workers.max-lease-growth workers.lease-length search.schedule finals
      search.shared-minibatches search.minibatches-per-lease search.learning-rate
      search.final-selection
      search.reward-scale search.final-samples search.race-size search.retrained-cells\
      """;
  private static final String CELLS =
      "search-space.nodes search-space.node search-space.output from-scratch";
  private static final String PROGRAM =
      """
      evaluation.timeout evaluation.attempts evaluation.max-output evaluation.compare-from-step
      evaluation.max-files evaluation.keep-files evaluation.score evaluation.cores evaluation.repeats
      evaluation.timeout-counts\
      """;
  private static final List<Group> OF_SOME_KINDS =
      List.of(
          new Group(Keys.SHARED_WEIGHTS, SHARED_WEIGHTS, ", which has no shared weights"),
          new Group(Keys.CORPUS, "corpus", ", because the program reads its own data"),
          new Group(
              Keys.CORPUS, "tensorflow.precision", ", because the program does the computing"),
          new Group(Keys.PROGRAM, PROGRAM, ", which runs no program"),
          new Group(
              Keys.COMMAND,
              "evaluation.working-directory  evaluation.placeholders evaluation.step-name evaluation.step-pattern evaluation.gpus evaluation.keep-alive",
              ", but only with kind = command"),
          new Group(Keys.SUPERNET, "study.retrain-minibatches", ", but only with kind = supernet"));

  private static final String NETWORK =
      """
      policy.hidden-size policy.temperature policy.tanh-constant policy.initial-range
      policy.ordered policy.entropy-use policy.entropy-weight policy.max-importance-weight\
      """;

  private static final String MEMORY = "memory-buffer reconstruction.loss";

  /** A factor on a supernet's learning rate that is further from 1 was probably meant as a rate. */
  private static final float USUAL_FACTOR = 5;

  private final ResolvedConfig resolved;
  private final SearchConfig config;
  private final List<Diagnostic> notes = new ArrayList<>();

  private record Group(Keys name, String keys, String reason) {}

  private SettingNotes(ResolvedConfig resolved) {
    this.resolved = resolved;
    this.config = resolved.settings();
  }

  /**
   * Returns a warning about a setting.
   *
   * @param keys one or more keys, without {@code nas.}
   * @param reason what happens, and what to change
   */
  public static Diagnostic warning(String keys, String reason) {
    return Diagnostic.warning(LogEvent.SETTING_DOUBTFUL.label(), reason).about(keys);
  }

  /** Logs a {@link #warning}. */
  public static void log(Diagnostic warning) {
    LogEvent.SETTING_DOUBTFUL.log(
        LoggerFactory.getLogger(SettingNotes.class), warning.subject(), warning.text());
  }

  /** Returns all notes about a search that runs on this machine. */
  public static List<Diagnostic> of(ResolvedConfig resolved) {
    return Stream.of(ofEvaluation(resolved), ofStrategy(resolved), ofDevices(resolved))
        .flatMap(List::stream)
        .toList();
  }

  /** Returns the notes that hold for every strategy. */
  public static List<Diagnostic> ofEvaluation(ResolvedConfig resolved) {
    return collect(resolved, SettingNotes::addKind);
  }

  public static List<Diagnostic> ofStrategy(ResolvedConfig resolved) {
    return collect(resolved, SettingNotes::addStrategy);
  }

  public static List<Diagnostic> ofDevices(ResolvedConfig resolved) {
    return collect(resolved, SettingNotes::addDevices);
  }

  private static List<Diagnostic> collect(ResolvedConfig resolved, Consumer<SettingNotes> add) {
    SettingNotes all = new SettingNotes(resolved);
    add.accept(all);
    return List.copyOf(all.notes);
  }

  /** Returns the notes about the program of a search on a worker node. */
  public static List<Diagnostic> onNode(SearchConfig config) {
    return Stream.of(
            hiddenGpus(config)
                .map(
                    note ->
                        warning(
                            DEVICES,
                            note.text() + ". A node takes them from NAS_DEVICES when it starts"))
                .stream(),
            withoutMatrixUnits(config, MatrixUnits::existOn).stream(),
            tooNewGpu(config, Gpus::model).stream(),
            paths(config, config.evaluation().program().folders().start()).stream())
        .flatMap(some -> some)
        .toList();
  }

  /** Returns a note if the run asks for bfloat16 on a device that has no hardware for it. */
  public static Optional<Diagnostic> withoutMatrixUnits(
      SearchConfig config, Predicate<Device> hasMatrixUnits) {
    // The values are those of the run, even where a node has chosen float32 instead.
    if (!"bfloat16".equals(config.values().get(PrecisionChoice.KEY))) {
      return Optional.empty();
    }
    String effect =
        config.precision() == PrecisionChoice.BFLOAT16
            ? "it is slower than float32. Set tensorflow.precision = float32"
            : "this node computes in float32";
    return config.tensorFlowDevices().stream()
        .filter(hasMatrixUnits.negate())
        .findFirst()
        .map(
            device ->
                warning(
                    "tensorflow.precision",
                    "%s has no matrix units for bfloat16, so %s".formatted(device, effect)));
  }

  /** Returns a note if TensorFlow is to compute on a GPU for which it has no kernels. */
  static Optional<Diagnostic> tooNewGpu(
      SearchConfig config, Function<Device, Optional<CudaDriver.Model>> models) {

    return config.tensorFlowDevices().stream()
        .flatMap(
            gpu ->
                models
                    .apply(gpu)
                    .filter(CudaDriver.Model::isTooNew)
                    .map(
                        model ->
                            warning(
                                DEVICES,
                                ("%s is a %s, but this TensorFlow has kernels only for 6.0 to 9.0. The training may start"
                                        + " slowly or fail. Test this GPU with nas doctor")
                                    .formatted(gpu, model)))
                    .stream())
        .findFirst();
  }

  private void addFinals() {
    boolean areOn = config.finals().budget() > 0;
    idle(
        !areOn,
        "finals.minibatches",
        "with finals.budget = 0, which turns off the training after the search");
    idle(
        areOn && config.finals().minibatches().isPresent(),
        "finals.budget",
        "with a number for finals.minibatches");
    idle(
        areOn && !config.search().budget().time().isZero(),
        config.search().hasTrainedWeights() // their minibatches are the first estimate
            ? "finals.budget finals.rounds"
            : "finals.budget finals.minibatches finals.rounds",
        "with %s, which decides the length of the training"
            .formatted(
                resolved.source("nas.budget.time").startsWith("--time")
                    ? "--time"
                    : "budget.time"));
  }

  private void addKind() {
    ProblemKind kind = config.evaluation().kind();
    String withKind = "with evaluation.kind = " + kind;
    if (kind.reads(Keys.SUPERNET)) {
      addSupernet(withKind);
    } else {
      OF_SOME_KINDS.forEach(
          group -> idle(!kind.reads(group.name), group.keys, withKind + group.reason));
      idle(
          !config.searchesCells(),
          CELLS,
          "with search-space.decisions, but only on recurrent cells");
      addRecipe();
    }
    if (kind.reads(Keys.RETRAINING)) {
      addFinals();
    }

    Path start = config.evaluation().program().folders().start();
    notes.addAll(paths(config, start));
    notes.addAll(TuningNotes.of(config));
  }

  private void addRecipe() {
    UnusedKeys.of(config)
        .forEach(unused -> idle(true, String.join(" ", unused.groups()), unused.condition()));
    idle(
        config.text().filter(text -> !text.reading().isRaw()).isPresent(),
        "corpus.documents corpus.files",
        "with --data, but only with --text");
    Sizing sizing = config.training().sizing();
    if (config.text().isPresent()
        && sizing.bound().isPresent()
        && sizing.givenHidden().isPresent()) {
      notes.add(
          warning(
              "from-scratch.parameters",
              "the hidden size is set (%s), so it does not follow from the bound. from-scratch.hidden-size = 0 lets it"
                  .formatted(resolved.source("nas.from-scratch.hidden-size"))));
    }
  }

  private void addSupernet(String withKind) {
    idle(
        true,
        "corpus model regularization evaluation.batch-size evaluation.split-streams",
        withKind + ", because the program has its own model and data");
    idle(
        true,
        "search-space.nodes search-space.node search-space.output search.reward-scale search.race-size finals.yardstick finals.choose",
        withKind + ", but only on recurrent cells");
    idle(
        true,
        "from-scratch study.retrain-epochs",
        withKind + ". Set finals.minibatches or study.retrain-minibatches");
    idle(true, "evaluation.attempts", withKind + ". Set workers.max-attempts");
    idle(
        true,
        "evaluation.score evaluation.step-name evaluation.step-pattern evaluation.repeats evaluation.keep-alive evaluation.keep-files",
        withKind + ", but only with kind = command");
    idle(
        true,
        "tensorflow.gpu-math tensorflow.compile tensorflow.precision",
        withKind + ", because the program does the computing");
    float factor = config.search().shared().learningRate().initial();
    if (factor < 1 / USUAL_FACTOR || factor > USUAL_FACTOR) {
      notes.add(
          warning(
              "search.learning-rate.initial",
              "%s, this is a factor, so the program trains at %s times its own learning rate. The usual value is 1"
                  .formatted(withKind, factor)));
    }
  }

  private static String networkKeys(StrategyName strategy) {
    return NETWORK + (strategy.learnsFromGradients() ? "" : " policy.learning-rate");
  }

  /** Whether a key, without {@code nas.}, belongs to other strategies than this one. */
  public static boolean isIgnoredBy(StrategyName strategy, String key) {
    List<String> groups = new ArrayList<>();
    if (!strategy.hasPolicy()) {
      groups.addAll(List.of(networkKeys(strategy).split("\\s+")));
    }
    if (!strategy.usesMemory()) {
      groups.addAll(List.of(MEMORY.split(" ")));
    }
    if (!strategy.hasPopulation()) {
      groups.add("search.final-selection");
    }
    if (strategy.auxiliaryTask() == AuxiliaryTask.NONE) {
      groups.add("reconstruction");
    }
    if (!strategy.isOwn()) {
      groups.add("run.strategy-class");
    }
    return groups.stream().anyMatch(group -> key.equals(group) || key.startsWith(group + "."));
  }

  private void addStrategy() {
    StrategyName strategy = config.run().strategy();
    String withStrategy = "with run.strategy = " + strategy.label();
    idle(
        !strategy.hasPolicy(),
        networkKeys(strategy),
        withStrategy + ", which has no policy network");
    idle(!strategy.usesMemory(), MEMORY, withStrategy + ", but only with enas-memory");
    int epochs = config.search().epochs();
    int reconstructsFrom = config.search().memory().reconstructFromEpoch();
    // a search of one epoch is short, and its summary has the warning
    if (strategy.usesMemory() && epochs > 1 && epochs < reconstructsFrom) {
      notes.add(
          warning(
              "memory-buffer.reconstruct-from-epoch",
              "the reconstruction loss begins in epoch %d, so a search of %d epochs is plain enas"
                  .formatted(reconstructsFrom, epochs)));
    }
    if (strategy.mixesCells()) {
      notes.add(
          warning(
              "run.strategy",
              "darts-mixture trains only the mixture. So a single cell may have a huge perplexity under the shared weights, and only training from scratch judges it"));
    }
  }

  private void addDevices() {
    SearchConfig.Workers workers = config.workers();
    TrialResources resources = TrialResources.of(config);
    TrialSettings trial = config.evaluation().trial();
    if (!resources.idle().isEmpty()) {
      notes.add(
          warning(
              DEVICES,
              "%d devices are listed, but workers.count is %d, so %s stay idle. %s"
                  .formatted(
                      workers.devices().size(),
                      resources.count(),
                      resources.idle(),
                      trial.gpus() > 1 || trial.cores() > 0
                          ? "Check workers.count, evaluation.gpus and evaluation.cores"
                          : "Raise workers.count")));
    }
    addHardware();
  }

  private void addHardware() {
    if (!isSetByUser("nas." + DEVICES) || isInRunFile("nas." + DEVICES)) {
      hiddenGpus(config).ifPresent(notes::add);
    }
    withoutMatrixUnits(config, MatrixUnits::existOn).ifPresent(notes::add);
    tooNewGpu(config, Gpus::model).ifPresent(notes::add);
  }

  /**
   * Adds a note about the keys that the user has changed in vain.
   *
   * @param groups keys or groups of keys, separated by white space
   */
  private void idle(boolean applies, String groups, String reason) {
    if (!applies) {
      return;
    }
    List<String> prefixes = Stream.of(groups.split("\\s+")).map(g -> "nas." + g + ".").toList();
    List<String> keys =
        new TreeSet<>(config.values().keySet())
            .stream()
                .filter(key -> prefixes.stream().anyMatch((key + ".")::startsWith))
                .filter(this::isSetByUser)
                .filter(key -> !Objects.equals(config.values().get(key), Defaults.VALUES.get(key)))
                .filter(key -> !isInRunFile(key))
                .filter(key -> !resolved.source(key).equals(ResolvedConfig.MACHINE))
                .filter(key -> !sizesTrainingFromScratch(key))
                .map(key -> key.substring("nas.".length()))
                .toList();
    if (!keys.isEmpty()) {
      notes.add(warning(String.join(", ", keys), "no effect " + reason));
    }
  }

  private boolean isSetByUser(String key) {
    String source = resolved.source(key);
    if (key.equals("nas.from-scratch.hidden-size") && inheritsHiddenSize()) {
      return false;
    }
    return !resolved.isDefault(key)
        && Stream.of("added-keys.conf", "supernet-defaults.conf", "preset/")
            .noneMatch(source::startsWith);
  }

  /** Whether a key of the shared model also sets the size of the cells that train from scratch. */
  private boolean sizesTrainingFromScratch(String key) {
    return key.equals("nas.model.hidden-size") && config.text().isPresent() && inheritsHiddenSize();
  }

  /** Whether from-scratch.hidden-size has its default, which is model.hidden-size. */
  private boolean inheritsHiddenSize() {
    // Two keys on one line have the same source, so the values must agree too.
    return resolved
            .source("nas.from-scratch.hidden-size")
            .equals(resolved.source("nas.model.hidden-size"))
        && Objects.equals(
            config.values().get("nas.from-scratch.hidden-size"),
            config.values().get("nas.model.hidden-size"));
  }

  /** Whether a key comes from a file that sets most keys, as the config.conf of a run does. */
  private boolean isInRunFile(String key) {
    String file = fileOf(key);
    Set<String> all = config.values().keySet();
    return 2 * all.stream().map(this::fileOf).filter(file::equals).count() > all.size();
  }

  private String fileOf(String key) {
    return resolved.source(key).replaceFirst(":\\d+$", "");
  }

  /** The value of each key in reference.conf, read only if a search needs it. */
  private static final class Defaults {
    static final Map<String, String> VALUES = read();

    private static Map<String, String> read() {
      try {
        return new ConfigSources().resolve().settings().values();
      } catch (InvalidConfigException e) {
        throw new IllegalStateException("reference.conf is invalid", e);
      }
    }
  }

  private static Optional<Diagnostic> hiddenGpus(SearchConfig config) {
    return hiddenGpus(
        config,
        Optional.ofNullable(System.getenv("CUDA_VISIBLE_DEVICES")),
        Files.exists(Path.of("/dev/nvidiactl"))
            || (Gpus.isCudaBuild() && Gpus.andCpu().size() > 1));
  }

  /**
   * @param visible the value of {@code CUDA_VISIBLE_DEVICES}; empty if it is not set
   * @param hasGpu whether this machine has NVIDIA's driver
   */
  static Optional<Diagnostic> hiddenGpus(
      SearchConfig config, Optional<String> visible, boolean hasGpu) {
    boolean isOffered = visible.map(ids -> !ids.isBlank() && !ids.startsWith("-")).orElse(hasGpu);
    if (!isOffered
        || (!config.hasCommand() && config.text().isEmpty())
        || config.workers().devices().stream().anyMatch(Device::isGpu)) {
      return Optional.empty();
    }
    return Optional.of(
        warning(
            DEVICES,
            "%s, but all workers use the CPU%s. To use the first GPU, set workers.devices = gpu:0, and for all GPUs auto%s"
                .formatted(
                    visible
                        .map(ids -> "CUDA_VISIBLE_DEVICES is " + ids)
                        .orElse("this machine has a GPU"),
                    config.delegatesComputing()
                        ? ", so the program gets an empty CUDA_VISIBLE_DEVICES and sees no GPU"
                        : "",
                    config.text().isPresent() && !Gpus.isCudaBuild()
                        ? ". Also use the build for CUDA, as in NAS_GPU=1 ./nas; see docs/gpu.md"
                        : "")));
  }

  private static List<Diagnostic> paths(SearchConfig config, Path start) {
    ProgramSettings program = config.evaluation().program();
    if (program.folders().working() == WorkingDirectory.START) {
      return List.of();
    }
    CommandPaths paths = new CommandPaths(program.command(), start, program.folders().linksPaths());
    List<String> reasons = new ArrayList<>();
    if (!paths.shared().isEmpty()) {
      reasons.add(
          "all evaluations share %s. If the program writes there, use {nas.trial-directory} or a name that does not exist in %s. If it only reads there, an absolute path avoids this warning"
              .formatted(String.join(", ", paths.shared()), start.toAbsolutePath()));
    }
    if (!paths.outputs().isEmpty()) {
      reasons.add(
          "the program does not see %s of %s, because nas takes it for an output, of which each evaluation has its own. If it is an input, write its absolute path"
              .formatted(String.join(", ", paths.outputs()), start.toAbsolutePath()));
    }
    return reasons.stream().map(reason -> warning("evaluation.command", reason)).toList();
  }
}
