package org.actornas.search.config;

import com.typesafe.config.ConfigObject;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import org.actornas.checkpoint.Identity;
import org.actornas.controller.core.ControllerSettings.Checkpoints;
import org.actornas.controller.finals.FinalStage;
import org.actornas.languagemodel.ConfiguredCorpus;
import org.actornas.languagemodel.recipe.Recipe;
import org.actornas.languagemodel.recipe.onestage.FurtherRecipe;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.programs.command.ProgramSettings;
import org.actornas.programs.supernet.Caller;
import org.actornas.programs.supernet.TrainingRules;
import org.actornas.programs.trial.TrialSettings;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.runs.CodeVersion;
import org.actornas.runs.Plan;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.StrategyName;
import org.actornas.search.config.ProblemKind.Keys;
import org.actornas.strategies.proposal.Replacement;
import org.actornas.strategies.proposal.StartingPoint;
import org.actornas.strategies.steering.BoundTurns;
import org.actornas.tensorflow.Compile;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.GpuMath;
import org.actornas.tensorflow.MatrixUnits;
import org.actornas.tensorflow.SessionSettings;
import org.actornas.text.corpus.Reading;
import org.actornas.worker.engine.Problem;
import org.slf4j.event.Level;

/**
 * All settings of a run. reference.conf describes them, and {@link SearchKeys} validates them.
 *
 * @param writtenSpace the decisions, or else those of a cell. A problem may have its own
 * @param recipe applies only to a search that has a {@link #text}
 * @param values the value of each key as text, except for the keys of {@code nas.cluster}
 */
public record SearchConfig(
    Run run,
    ConfiguredCorpus corpus,
    SearchSpace writtenSpace,
    Goals goals,
    List<ConfigObject> startWith,
    Optional<ConfigObject> ownYardstick,
    SearchSettings search,
    PolicySettings policy,
    Evaluation evaluation,
    Recipe recipe,
    FinalsPlan.Limits finals,
    Study study,
    Workers workers,
    Checkpoints checkpoints,
    Weights weights,
    Threads threads,
    GpuMath gpuMath,
    Compile compile,
    PrecisionChoice precision,
    Log log,
    Shipping shipping,
    Replacement replacement,
    TrainingRules supernet,
    String supernetSettings,
    String boundDecision,
    Caller caller,
    String job,
    ClusterConfig cluster,
    Map<String, String> values) {
  /** The keys that affect a search's results. */
  private static final List<String> SEARCH =
      List.of(
          "nas.run.seed",
          "nas.run.strategy",
          "nas.run.strategy-class",
          "nas.corpus.vocabulary",
          "nas.search-space",
          "nas.objectives",
          "nas.constraints",
          "nas.model",
          "nas.regularization",
          "nas.search",
          "nas.policy",
          "nas.memory-buffer",
          "nas.reconstruction",
          "nas.evaluation",
          "nas.weights");

  /** The keys that affect a training run's results. */
  private static final List<String> TRAINING =
      List.of("nas.run.seed", "nas.corpus.vocabulary", "nas.from-scratch");

  /** Additional keys that affect the results when a search trains candidates from scratch. */
  private static final List<String> RETRAINING =
      List.of("nas.from-scratch", "nas.study.retrain-epochs", "nas.study.retrain-minibatches");

  /** The key that says when a search ends. A resumed search may change its value. */
  private static final String SEARCH_LIMIT = "nas.search.epochs";

  /** The keys that say how a program runs. They change no result that exists. */
  public static final Set<String> PROGRAM_CONDITIONS =
      Set.of(
          "nas.run.strategy-timeout",
          "nas.evaluation.timeout",
          "nas.evaluation.timeout-counts",
          "nas.evaluation.attempts",
          "nas.evaluation.keep-alive",
          "nas.evaluation.gpus",
          "nas.evaluation.cores",
          "nas.evaluation.max-output",
          "nas.evaluation.max-files",
          "nas.evaluation.keep-files",
          "nas.evaluation.snapshot",
          "nas.evaluation.data",
          "nas.evaluation.working-directory");

  /** The keys that a tuning search may change as long as no trial has a result. */
  public static final Set<String> CORRECTABLE =
      Set.of(
          "nas.evaluation.command",
          "nas.evaluation.placeholders",
          "nas.evaluation.step-name",
          "nas.evaluation.step-pattern",
          "nas.objectives",
          "nas.constraints");

  /** The keys that say when a training run ends. A resumed training run may change their values. */
  private static final List<String> TRAINING_LIMITS =
      List.of(
          "nas.from-scratch.epochs", "nas.from-scratch.patience", "nas.from-scratch.time-budget");

  public SearchConfig {
    search = recipe.searches() ? search : search.ofOneModel();
  }

  /** Whether no resumed search may change a key. */
  static boolean isFixed(String key) {
    return Key.isIn(SEARCH, key)
        && !key.equals(SEARCH_LIMIT)
        && !PROGRAM_CONDITIONS.contains(key)
        && !CORRECTABLE.contains(key);
  }

  /** What the search looks for. */
  public Problem problem() {
    return evaluation.kind().problem(this);
  }

  /** The settings for each training of one model. */
  public TrainingSettings training() {
    return recipe.training();
  }

  /** The name of the recipe; empty if the search trains no language model. */
  public Optional<String> recipeName() {
    return text().map(any -> recipe.name().label());
  }

  public SearchSpace space() {
    return problem().space();
  }

  /** The entries of {@code start-with}, each completed to an architecture. */
  public List<StartingPoint> startingPoints() {
    return StartWith.points(this);
  }

  /** Empty without {@code facts.bound-decision}, and if that key is wrong. */
  public Optional<BoundTurns> boundTurns() {
    return BoundTurns.of(writtenSpace, boundDecision, finals.front().bounds());
  }

  /** The architecture with which the user wants the result compared. */
  public Optional<StartingPoint> yardstickPoint() {
    return ownYardstick.map(choices -> StartWith.whole(space(), choices));
  }

  /**
   * Reads an object of choices, in JSON or HOCON.
   *
   * @throws IllegalArgumentException if a choice is missing or outside the space
   */
  public Architecture architecture(String choices) {
    return StartWith.whole(space(), choices);
  }

  /** The corpus; empty if the search reads none. */
  public Optional<ConfiguredCorpus> text() {
    return evaluation.kind().reads(Keys.CORPUS) ? Optional.of(corpus) : Optional.empty();
  }

  /** The devices that TensorFlow must find. A user's program may use GPUs that it cannot. */
  public List<Device> tensorFlowDevices() {
    return text().isPresent() ? workers.devices() : List.of();
  }

  /** Whether the problem or the strategy builds a graph. */
  public boolean needsTensorFlow() {
    return text().isPresent() || run.strategy().hasNetwork();
  }

  /** Whether the user's own program evaluates the architectures. */
  public boolean hasCommand() {
    return !command().isEmpty();
  }

  /** Whether a submitted search takes a snapshot of the user's code along. */
  public boolean sendsSnapshot() {
    return runsUsersCode() && shipping.snapshot();
  }

  /** Whether the search has a command or a Python strategy, and so needs its start folder. */
  public boolean runsUsersCode() {
    return hasCommand() || run.strategy() == StrategyName.PYTHON;
  }

  /** Whether the computing is done by a program or a Java method, and not by the worker's graph. */
  public boolean delegatesComputing() {
    return hasCommand() || hasTrialFolders();
  }

  /** Whether each trial runs by itself, and has a folder for its files. */
  public boolean hasTrialFolders() {
    return evaluation.kind().reads(Keys.PROGRAM);
  }

  public List<String> command() {
    return evaluation.program().command();
  }

  public Plan plan() {
    return new Plan(problem(), run.strategy(), run.seed(), policy, run.strategyName());
  }

  /** Whether the architectures are recurrent cells. */
  public boolean searchesCells() {
    ProblemKind kind = evaluation.kind(); // any other kind brings its own space
    return (kind.reads(Keys.CORPUS) || kind.reads(Keys.PROGRAM))
        && writtenSpace.equals(recipe.cells().space());
  }

  /**
   * Identifies a run.
   *
   * @param id the name of the run and of its folder; empty to generate a name
   * @param warmStart the folder of an earlier run to warm-start from; may be empty
   * @param strategyClass the text of a {@link StrategyReference}; may be empty
   * @param strategyTimeout the time limit of each call of a Python strategy
   */
  public record Run(
      Path directory,
      String id,
      long seed,
      StrategyName strategy,
      Path warmStart,
      String strategyClass,
      Duration strategyTimeout) {
    /** The strategy's label, or the name of the user's own. */
    public String strategyName() {
      return ownStrategy().map(StrategyReference::name).orElse(strategy.label());
    }

    /** The strategy's name as a part of a generated id, which also has the time. */
    public String strategyInId() {
      return "%.70s".formatted(strategyName().replaceAll("[^\\w.-]", "_"));
    }

    /** The user's strategy, if the configuration names one. */
    public Optional<StrategyReference> ownStrategy() {
      return StrategyReference.of(strategyClass);
    }

    /** Whether the strategy is code that the configuration names. */
    public boolean hasOwnStrategy() {
      return ownStrategy().isPresent();
    }

    /** Whether a text is the name of a class with its package, which no strategy's label is. */
    public static boolean isClassName(String text) {
      return text.contains(".")
          && Arrays.stream(text.split("\\.", -1))
              .allMatch(
                  part -> part.matches("\\p{javaJavaIdentifierStart}\\p{javaJavaIdentifierPart}*"));
    }

    /** Describes the allowed ids in error messages. */
    public static final String ID =
        "at most 100 letters, digits, dots, hyphens and underscores, beginning with a letter or"
            + " digit";

    /**
     * Whether a string is a valid id. A valid id can't escape the runs folder when used as a path.
     */
    public static boolean isId(String text) {
      return text.matches("[A-Za-z0-9][A-Za-z0-9._-]{0,99}");
    }
  }

  /**
   * How architectures are evaluated.
   *
   * @param program how the user's program runs. The command is empty unless the kind reads it
   * @param compareFromStep the step at which early stopping first compares an architecture with the
   *     others. A value of 0 disables early stopping
   * @param repeats how often a program evaluates each architecture; 0 for whenever it is proposed
   * @param keepsAlive whether one process of the command serves many trials
   */
  public record Evaluation(
      ProblemKind kind,
      ValidationStreams streams,
      ProgramSettings program,
      int compareFromStep,
      int repeats,
      TrialSettings trial,
      boolean keepsAlive) {
    public int batch() {
      return streams.batch();
    }

    public int splitStreams() {
      return streams.split();
    }
  }

  /**
   * The numbers of parallel streams of the validation text.
   *
   * @param batch in the minibatch from which a reward is computed
   * @param split when a whole split is scored
   */
  public record ValidationStreams(int batch, int split) {}

  /**
   * A study's searches, and its settings for training from scratch and for permutation tests.
   *
   * @param vary entries such as {@code policy.temperature=1,5}
   * @param name the study to which this search belongs; may be empty
   * @param varied the keys that the study has varied for this search
   */
  public record Study(
      int retrainedCells,
      int retrainEpochs,
      int retrainMinibatches,
      int permutations,
      List<Long> seeds,
      List<String> strategies,
      List<String> vary,
      String name,
      List<String> varied) {}

  /**
   * The worker settings. {@code count} and {@code devices} apply only to this process. The other
   * settings apply to all workers of the search.
   *
   * @param givenCount empty until the number is chosen for a machine
   * @param trainAtOnce how many workers may train at the same time; 0 for any number
   * @param perModel how many workers may train one model of the finals; empty for the usual limit
   * @param maxLeaseGrowth the factor by which leases may grow on a cluster
   * @param comeAndGo whether the search runs on a cluster, whose workers are not known in advance
   */
  public record Workers(
      OptionalInt givenCount,
      List<Device> devices,
      int trainAtOnce,
      OptionalInt perModel,
      int maxLeaseGrowth,
      Duration leaseLength,
      Duration leaseTimeout,
      Recovery recovery,
      boolean comeAndGo) {
    /** Each further worker makes a minibatch count less, so large machines are not filled. */
    private static final int MOST_CHOSEN = 8;

    public Workers {
      devices = List.copyOf(devices);
    }

    /** The number of workers. Unless it is given, each device has one. */
    public int count() {
      return givenCount.orElse(devices.size());
    }

    /** The number of leases in a round; 0 if it follows the workers that are present. */
    public int roundSize() {
      if (comeAndGo) {
        return trainAtOnce == 1 ? 1 : 0;
      }
      return trainAtOnce == 0 ? count() : Math.min(trainAtOnce, count());
    }

    /**
     * Returns the number of workers that train shared weights on all cores or GPUs of a machine.
     */
    int countToFill(Threads threads, int cores) {
      if (givenCount.isPresent() || devices.stream().anyMatch(Device::isGpu)) {
        return count();
      }
      return Math.max(
          count(), Math.min(MOST_CHOSEN, cores / (threads.intraOp() * threads.interOp())));
    }

    /** Returns the device for a zero-based worker index. */
    public Device device(int worker) {
      return devices.get(worker % devices.size());
    }
  }

  /** How the store merges the workers' changes to the shared weights. */
  public record Weights(
      Momentum momentum,
      float stalenessExponent,
      boolean compression,
      boolean averagesGradients,
      int averagingSteps) {}

  /** When the store uses its outer optimizer. */
  public enum Momentum {
    ALWAYS,
    SEVERAL_WORKERS,
    NEVER
  }

  /** How failures of workers are handled. */
  public record Recovery(
      int maxAttempts,
      int stallTimeouts,
      Duration retryDelay,
      Duration maxRetryDelay,
      Duration restartDelay) {}

  /** TensorFlow's thread counts. A count of 0 lets {@link #chosen} decide. */
  public record Threads(int intraOp, int interOp) {
    /** The smallest hidden size at which multiple threads speed up an operation. */
    private static final int LARGE = 200;

    /** Replaces each 0 by a number of threads that suits this machine. */
    Threads chosen(int hidden, int cores) {
      if (intraOp == 0 && interOp == 0 && hidden >= LARGE && cores == 2) {
        // Two shards of one thread are faster than two threads per operation.
        return new Threads(1, 2);
      }
      int intra = intraOp == 0 ? (hidden < LARGE ? 1 : cores) : intraOp;
      return new Threads(intra, interOp == 0 ? Math.min(intra, 2) : interOp);
    }
  }

  /** The logging settings. File sizes are in bytes. */
  public record Log(Level console, Level file, long maxFileSize, int maxFiles) {}

  /**
   * What travels between the user and the worker nodes, and what stays.
   *
   * @param code the text of the submitted {@link CodeVersion}
   * @param data the files and folders that travel beside the code, relative to the start folder
   * @param dataSnapshot the hash of their snapshot; empty if they were not sent
   * @param maxFiles the most bytes that a trial sends to the core node, besides its output
   * @param keepFiles how many of the best architectures keep their files; empty for all
   */
  public record Shipping(
      boolean snapshot,
      String code,
      String text,
      List<String> data,
      String dataSnapshot,
      long maxFiles,
      OptionalInt keepFiles) {
    /** The snapshot of the text, if it was sent, and the text's name and hash. */
    public CodeVersion sentText() {
      return CodeVersion.of(text);
    }

    public CodeVersion sentData() {
      return new CodeVersion(snapshot ? dataSnapshot : "", "");
    }

    public CodeVersion version() {
      CodeVersion submitted = CodeVersion.of(code);
      return snapshot ? submitted : new CodeVersion("", submitted.script());
    }
  }

  /** A node that lacks the user's folder looks for the text under the same relative path. */
  private String textOnNode() {
    Path start = evaluation.program().folders().start();
    Path text = Path.of(corpus.path());
    return text.isAbsolute()
            && start.isAbsolute()
            && !text.equals(start)
            && !Files.exists(text)
            && Files.exists(start.relativize(text))
        ? start.relativize(text).toString()
        : corpus.path();
  }

  /** Returns a copy that uses the node's folders, devices, thread counts and log settings. */
  public SearchConfig onNode(SearchConfig node, String id, int cores) {
    String text = node.cluster().storage().corpusPath();
    return with(
        new Run(
            node.run().directory(),
            id,
            run.seed(),
            run.strategy(),
            run.warmStart(),
            run.strategyClass(),
            run.strategyTimeout()),
        new ConfiguredCorpus(
            text.isEmpty() ? textOnNode() : text,
            corpus.reading(),
            corpus.maxScored(),
            corpus.base(),
            corpus.seen()),
        new Workers(
            node.workers().givenCount(),
            node.workers().devices(),
            workers.trainAtOnce(),
            workers.perModel(),
            workers.maxLeaseGrowth(),
            workers.leaseLength(),
            workers.leaseTimeout(),
            workers.recovery(),
            true),
        node.threads().chosen(trainedHidden(), cores),
        node.gpuMath(),
        node.compile(),
        precision.onNode(
            trainedHidden(),
            text().isPresent() ? node.workers().devices() : List.of(),
            node.gpuMath(),
            MatrixUnits::existOn),
        node.log(),
        node.cluster());
  }

  /** Returns a copy that reads the files of the text that were sent to another place. */
  public SearchConfig withText(Path path) {
    return with(
        new ConfiguredCorpus(
            path.toString(),
            corpus.reading().ofCopy(),
            corpus.maxScored(),
            corpus.base(),
            corpus.seen()));
  }

  /** Returns a copy that reads the base model, if it has one, from another folder. */
  public SearchConfig withBase(Path folder) {
    return recipe instanceof FurtherRecipe further && further.base().isPresent()
        ? with(
            new ConfiguredCorpus(
                corpus.path(),
                corpus.reading(),
                corpus.maxScored(),
                Optional.of(folder),
                corpus.seen()),
            new FurtherRecipe(further.first(), further.model(), Optional.of(folder)))
        : this;
  }

  private SearchConfig with(Object... components) {
    return Setting.replacing(SearchConfig.class, this, components);
  }

  /**
   * Returns the search's identity: the corpus hash and the settings that affect its results. A run
   * can be resumed only if its identity is unchanged.
   */
  public Identity searchOf(String corpusHash) {
    Map<String, String> settings = searchSettings();
    settings.remove(SEARCH_LIMIT);
    if (search.candidates().retrained() > 0) {
      Map<String, String> retraining = settings(RETRAINING);
      retraining.keySet().removeAll(TRAINING_LIMITS);
      settings.putAll(retraining);
    }
    Map<String, String> ofRecipe = settings(recipe.fixedKeys());
    ofRecipe.keySet().removeAll(TRAINING_LIMITS);
    settings.putAll(ofRecipe);

    if (evaluation.kind().reads(Keys.RETRAINING)) {
      settings(List.of("nas.from-scratch", "nas.finals.yardstick", "nas.finals.choose"))
          .forEach((key, value) -> settings.put(FinalStage.SETTING + key, value));
    }
    Set<String> free = new HashSet<>(PROGRAM_CONDITIONS);
    if (caller
        != Caller.NONE) { // the command names the file of one call, and facts.job has the inputs
      free.add(ConfigCheck.COMMAND);
    }
    return new Identity(corpusHash, settings).ignoring(free);
  }

  /**
   * Returns a training run's identity: the corpus hash and the settings that affect its results.
   */
  public Identity trainingOf(String corpusHash) {
    Map<String, String> settings = trainingSettings();
    settings.keySet().removeAll(TRAINING_LIMITS);
    return new Identity(corpusHash, settings);
  }

  /** The settings that determine a search's results and its length, keyed by name. */
  public Map<String, String> searchSettings() {
    Map<String, String> settings = settings(SEARCH);
    settings.putAll(evaluation.kind().settings(this));
    return settings;
  }

  /** The settings that determine a training run's results and its length, keyed by name. */
  public Map<String, String> trainingSettings() {
    return settings(TRAINING);
  }

  /**
   * The settings that say how the text becomes tokens, keyed by name. They are no part of an
   * identity, because the hash of the corpus covers their effect.
   */
  public Map<String, String> readingSettings() {
    Map<String, String> settings =
        settings(
            List.of(
                "nas.corpus.tokens",
                "nas.corpus.text-field",
                "nas.corpus.documents",
                "nas.corpus.files",
                "nas.facts.ignores-tracked-files",
                "nas.facts.text-rules",
                "nas.corpus.splits",
                "nas.corpus.max-scored-tokens"));
    if (corpus.reading().listing() == Reading.Listing.ALL) { // a node may read a copy
      settings.put("nas.corpus.files", Reading.Listing.ALL.label());
    }
    return settings;
  }

  /** The settings of some keys or groups of keys, keyed by name. */
  public Map<String, String> settings(List<String> groups) {
    Map<String, String> settings = new TreeMap<>(values);
    settings.keySet().removeIf(key -> !Key.isIn(groups, key));
    return settings;
  }

  /** Chooses the threads on one machine. */
  Threads threadsOn(int cores) {
    int sharing = workers.countToFill(new Threads(1, 1), cores);
    return threads.chosen(trainedHidden(), recipe.coresPerWorker(cores, sharing));
  }

  /** The hidden size H of the model that is trained during the search. */
  int trainedHidden() {
    return evaluation.kind().trainedHidden(this);
  }

  /**
   * The settings of TensorFlow's sessions on a device.
   *
   * @throws IllegalStateException if the numbers of threads are still 0
   */
  public SessionSettings session(Device device) {
    if (threads.intraOp() == 0 || threads.interOp() == 0) {
      throw new IllegalStateException("TensorFlow's threads were not chosen: " + threads);
    }
    return new SessionSettings(
        device, threads.intraOp(), threads.interOp(), precision.ofSessions(), compileInTime());
  }

  /** Where this search compiles, given its time. */
  public Compile compileInTime() {
    return compile.within(search.budget().time());
  }
}
