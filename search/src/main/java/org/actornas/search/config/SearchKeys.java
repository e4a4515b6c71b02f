package org.actornas.search.config;

import static org.actornas.search.config.Key.anyWhole;
import static org.actornas.search.config.Key.choice;
import static org.actornas.search.config.Key.command;
import static org.actornas.search.config.Key.decisions;
import static org.actornas.search.config.Key.duration;
import static org.actornas.search.config.Key.file;
import static org.actornas.search.config.Key.flag;
import static org.actornas.search.config.Key.folder;
import static org.actornas.search.config.Key.real;
import static org.actornas.search.config.Key.size;
import static org.actornas.search.config.Key.text;
import static org.actornas.search.config.Key.whole;
import static org.actornas.search.config.Setting.constant;
import static org.actornas.search.config.Setting.orWhereZero;
import static org.actornas.search.config.Setting.record;

import com.typesafe.config.Config;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.actornas.controller.core.ControllerSettings;
import org.actornas.languagemodel.ConfiguredCorpus;
import org.actornas.languagemodel.dropout.Dropouts;
import org.actornas.languagemodel.dropout.Penalties;
import org.actornas.languagemodel.dropout.Regularization;
import org.actornas.languagemodel.form.CellOutput;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.form.Layout;
import org.actornas.languagemodel.form.NodeForm;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.model.SharedOptimizer;
import org.actornas.languagemodel.ops.Normalization;
import org.actornas.languagemodel.recipe.Recipe;
import org.actornas.languagemodel.recipe.RecipeName;
import org.actornas.languagemodel.recipe.onestage.OneStageRecipe;
import org.actornas.languagemodel.recipe.retrain.RetrainingRecipe;
import org.actornas.languagemodel.recipe.retrain.SharedModelSettings;
import org.actornas.languagemodel.speed.CostModel;
import org.actornas.languagemodel.training.Choice;
import org.actornas.languagemodel.training.TrainingSettings;
import org.actornas.languagemodel.training.model.LstmSize;
import org.actornas.programs.command.ProgramSettings;
import org.actornas.programs.supernet.Caller;
import org.actornas.programs.supernet.TrainingRules;
import org.actornas.programs.trial.TrialSettings;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.architecture.SearchSpace.Decision;
import org.actornas.protocol.buffer.MemorySchedule;
import org.actornas.runs.plan.Asynchrony;
import org.actornas.runs.plan.EntropyUse;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.PolicySettings;
import org.actornas.runs.plan.ReconstructionForm;
import org.actornas.runs.plan.Schedule;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.plan.StrategyName;
import org.actornas.search.config.Key.Range;
import org.actornas.strategies.proposal.Replacement;
import org.actornas.tensorflow.Compile;
import org.actornas.tensorflow.Device;
import org.actornas.tensorflow.GpuMath;
import org.actornas.text.corpus.Reading;
import org.actornas.text.corpus.SeenLines;
import org.actornas.text.corpus.Vocabulary;
import org.slf4j.event.Level;

/**
 * Defines each configuration key of a search: its type, its allowed values, and the component of
 * {@link SearchConfig} that it sets. {@link SearchRules} has the rules that involve two keys.
 */
final class SearchKeys {
  static final int MAX_SIZE = 65_536;

  /**
   * The maximum hidden size H of the policy's LSTM. Its weight matrix has the shape [2H, 4H] and
   * must fit into a Java array.
   */
  private static final int MAX_POLICY = 16_000;

  /** The maximum number of rotated log files. Each rotation renames all of them. */
  private static final int MAX_LOG_FILES = 20;

  static final Key<StrategyName> STRATEGY = choice("run.strategy", StrategyName.class);
  static final Setting<List<Long>> STUDY_SEEDS =
      Key.texts("study.seeds", "a list of whole numbers", seed -> seed.matches("-?\\d{1,18}"))
          .as(seeds -> seeds.stream().map(Long::valueOf).toList());
  static final Key<List<String>> STUDY_STRATEGIES =
      Key.texts("study.strategies", "a list of strategies", any -> true);
  static final Key<List<String>> STUDY_VARY =
      Key.texts(
          "study.vary",
          "a list such as [\"policy.temperature=1,5\"]",
          entry -> entry.contains("="));

  static final Key<Reading.Tokens> TOKENS = choice("corpus.tokens", Reading.Tokens.class);

  static final Key<Path> WARM_START = file("run.warm-start");

  private static final Setting<SearchConfig.Run> RUN =
      record(
          SearchConfig.Run.class,
          folder("run.directory", "a folder"),
          text("run.id", SearchConfig.Run.ID, id -> id.isEmpty() || SearchConfig.Run.isId(id)),
          anyWhole("run.seed"),
          STRATEGY,
          WARM_START,
          text(
              "run.strategy-class",
              StrategyReference.FORMS,
              name -> name.isEmpty() || StrategyReference.of(name).isPresent()),
          duration("run.strategy-timeout", Duration.ofSeconds(1)));

  private static final Setting<Reading.Listing> LISTING =
      record(
              ListingKeys.class,
              choice(
                  "corpus.files",
                  List.of(Reading.Listing.GIT, Reading.Listing.ALL),
                  Reading.Listing::label),
              flag("facts.ignores-tracked-files"))
          .as(ListingKeys::listing);

  private static final Setting<ConfiguredCorpus> CORPUS =
      record(
          ConfiguredCorpus.class,
          folder("corpus.path", "\"glosses\" or a folder or a file").as(Path::toString),
          record(
              Reading.class,
              whole(
                  "corpus.vocabulary.max-size",
                  "0 for all words, or at least 3: <eos>, <unk> and a word",
                  words -> words == 0 || words >= Vocabulary.LEAST),
              TOKENS,
              Key.text("corpus.text-field", "the name of a JSON field or a column", any -> true),
              flag("corpus.documents"),
              LISTING,
              choice("facts.text-rules", Reading.Formats.class),
              choice("corpus.splits", Reading.Splits.class)),
          whole(
              "corpus.max-scored-tokens",
              "0 for no limit, or at least 1000",
              tokens -> tokens == 0 || tokens >= 1000),
          BaseKeys.FOLDER,
          Key.text("facts.seen-lines", "the value that nas train has recorded", SeenLines::areBits)
              .as(SeenLines::new));

  private static final Key<Integer> NODES = whole("search-space.nodes", 1, RecurrentCell.MAX_NODES);
  static final Key<Boolean> PARTS = flag("search-space.parts");
  static final Key<Boolean> LOOKUP = flag("search-space.lookup");
  static final Key<Boolean> GRADIENTS = flag("finals.average-gradients");
  static final Key<LstmSize> LSTM = choice("finals.yardstick", LstmSize.class);

  private static final Setting<Cells> CELLS =
      record(
          Cells.class,
          NODES,
          choice("search-space.node", NodeForm.class),
          choice("search-space.output", CellOutput.class),
          record(LayoutKeys.class, NamedRecipe.KEY, PARTS, LOOKUP).as(LayoutKeys::layout));
  private static final Key<List<Decision>> DECISIONS = decisions("search-space.decisions");
  private static final Key<Integer> HIDDEN = whole("model.hidden-size", 1, MAX_SIZE);

  private static final Setting<SharedModelSettings> MODEL =
      record(
          SharedModelSettings.class,
          HIDDEN,
          orWhereZero(whole("model.embedding-size", 0, MAX_SIZE), HIDDEN),
          CELLS,
          whole("model.batch-size", 1, MAX_SIZE),
          whole("model.bptt-steps", 1, MAX_SIZE),
          real("model.initial-range", Range.POSITIVE),
          record(
              SharedModelSettings.Extras.class,
              choice("model.normalization", Normalization.class),
              flag("model.memory"),
              flag("model.share-depth"),
              choice("model.optimizer", SharedOptimizer.class)));

  private static final Setting<Regularization> REGULARIZATION =
      record(
          Regularization.class,
          record(
              Dropouts.class,
              real("regularization.embedding-dropout", Range.BELOW_ONE),
              real("regularization.input-dropout", Range.BELOW_ONE),
              real("regularization.state-dropout", Range.BELOW_ONE),
              real("regularization.output-dropout", Range.BELOW_ONE),
              constant(0f)),
          record(
              Penalties.class,
              real("regularization.l2", Range.NOT_NEGATIVE),
              constant(0f),
              constant(0f)),
          real("regularization.max-hidden-norm", Range.POSITIVE),
          real("regularization.max-gradient-norm", Range.POSITIVE),
          constant(0f));

  private static final Setting<Recipe> RECIPE =
      record(
              RecipeKeys.class,
              NamedRecipe.KEY,
              record(SharedKeys.class, MODEL, REGULARIZATION),
              TrainingKeys.ALL,
              LSTM,
              TrainingKeys.CHOICES,
              real("search.time-weight", Range.BELOW_ONE),
              OneStageKeys.DEVICE)
          .as(RecipeKeys::recipe);

  private static final Setting<MemorySchedule> MEMORY =
      record(
          MemorySchedule.class,
          whole("memory-buffer.first-epoch", 0),
          whole("memory-buffer.samples-per-epoch", 1),
          whole("memory-buffer.capacity", 1, 100_000_000),
          whole("memory-buffer.replacements-per-epoch", 0),
          whole("memory-buffer.reconstruct-from-epoch", 1),
          whole("memory-buffer.reconstruct-samples", 1));

  static final Key<Boolean> PRETRAINED = flag("search.pretrained");
  static final Key<Integer> TRIAL_MINIBATCHES = whole("search.trial-minibatches", 0, 100_000);

  private static final Key<List<Double>> BOUNDS =
      new Key<>(
          "finals.bounds",
          "a list of at most 16 different numbers, such as [1e6, 5e5]",
          List.of(),
          Config::getDoubleList,
          bounds -> bounds.size() <= 16 && Set.copyOf(bounds).size() == bounds.size());

  private static final Setting<SearchSettings> SEARCH =
      record(
          SearchSettings.class,
          BudgetKeys.EPOCHS.as(epochs -> epochs.orElse(1)),
          record(
              SearchSettings.SharedPhase.class,
              whole("search.shared-minibatches", 0),
              whole("search.minibatches-per-lease", 1),
              record(
                  SearchSettings.LearningRate.class,
                  real("search.learning-rate.initial", Range.POSITIVE),
                  real("search.learning-rate.decay", Range.UP_TO_ONE),
                  whole("search.learning-rate.decay-after-epoch", 0)),
              PRETRAINED,
              TRIAL_MINIBATCHES),
          record(
              SearchSettings.ControllerPhase.class,
              whole("search.controller-steps", 1),
              whole("policy.architectures-per-step", 1, MAX_SIZE),
              real("search.reward-scale", Range.POSITIVE),
              real("search.baseline-decay", Range.BELOW_ONE),
              Key.wholeOrAuto("policy.steps-per-update", 1, 1024),
              whole("policy.fewest-updates", 1)),
          record(
              Asynchrony.class,
              choice("search.schedule", Schedule.class),
              whole("policy.max-lag", 0),
              whole("policy.max-staleness", 0),
              real("policy.max-importance-weight", Range.AT_LEAST_ONE)),
          MEMORY,
          record(
              SearchSettings.Candidates.class,
              whole("search.final-samples", 1),
              whole("search.race-size", 1),
              whole("search.retrained-cells", 0),
              choice("search.final-selection", SearchSettings.FinalSelection.class)),
          BudgetKeys.BUDGET);

  private static final Setting<PolicySettings> POLICY =
      record(
          PolicySettings.class,
          whole("policy.hidden-size", 1, MAX_POLICY),
          record(
              PolicySettings.Logits.class,
              real("policy.temperature", Range.POSITIVE),
              real("policy.tanh-constant", Range.POSITIVE),
              flag("policy.ordered")),
          real("policy.initial-range", Range.POSITIVE),
          real("policy.learning-rate", Range.POSITIVE),
          record(
              PolicySettings.EntropyTerm.class,
              choice("policy.entropy-use", EntropyUse.class),
              real("policy.entropy-weight", Range.NOT_NEGATIVE)),
          record(
              PolicySettings.ReconstructionTerm.class,
              choice("reconstruction.loss", ReconstructionForm.class),
              real("reconstruction.weight", Range.NOT_NEGATIVE)));

  static final Key<List<Device>> DEVICES = Key.devices("workers.devices");

  private static final Setting<SearchConfig.Workers> WORKERS =
      record(
          SearchConfig.Workers.class,
          Key.wholeOrAuto("workers.count", 1, 1024),
          DEVICES,
          whole("workers.train-at-once", 0),
          Key.wholeOrAuto("finals.workers-per-model", 1, 64),
          whole("workers.max-lease-growth", 1, 1000),
          duration("workers.lease-length", Duration.ZERO),
          duration("workers.lease-timeout", Duration.ofSeconds(1)),
          record(
              SearchConfig.Recovery.class,
              whole("workers.max-attempts", 1),
              whole("workers.stall-timeouts", 2),
              duration("workers.retry-delay", Duration.ofMillis(1)),
              duration("workers.max-retry-delay", Duration.ofMillis(1)),
              duration("workers.restart-delay", Duration.ofMillis(1))),
          constant(false));

  private static final Setting<SearchSpace> SPACE =
      reader -> {
        Optional<Cells> cells = CELLS.read(reader);
        return DECISIONS
            .read(reader)
            .flatMap(
                decisions ->
                    decisions.isEmpty()
                        ? cells.map(Cells::space)
                        : Optional.of(new SearchSpace(decisions)));
      };

  static final Key<ProblemKind> KIND =
      choice("evaluation.kind", ProblemKind.all(), ProblemKind::toString);

  private static final Setting<SearchConfig> ALL =
      record(
          SearchConfig.class,
          RUN,
          CORPUS,
          SPACE,
          Goals.KEYS,
          StartWith.KEY,
          StartWith.YARDSTICK,
          SEARCH,
          POLICY,
          record(
              SearchConfig.Evaluation.class,
              KIND,
              record(
                  SearchConfig.ValidationStreams.class,
                  whole("evaluation.batch-size", 1, MAX_SIZE),
                  whole("evaluation.split-streams", 1, MAX_SIZE)),
              record(
                  ProgramSettings.class,
                  command("evaluation.command"),
                  duration("evaluation.timeout", Duration.ofSeconds(1)),
                  whole("evaluation.attempts", 1, 1000),
                  size("evaluation.max-output", 1024),
                  record(
                      ProgramSettings.Folders.class,
                      file("run.start-directory"),
                      choice(
                          "evaluation.working-directory", ProgramSettings.WorkingDirectory.class),
                      constant(true))),
              whole("evaluation.compare-from-step", 0),
              whole("evaluation.repeats", 0, 1000),
              record(
                  TrialSettings.class,
                  flag("evaluation.placeholders"),
                  text("evaluation.step-name", "a name, such as epoch", name -> !name.isBlank()),
                  Goals.STEP_PATTERN,
                  choice("evaluation.score", TrialSettings.Score.class),
                  whole("evaluation.gpus", 1, 1024),
                  whole("evaluation.cores", 0, 4096),
                  choice("evaluation.timeout-counts", TrialSettings.TimeoutCounts.class)),
              flag("evaluation.keep-alive")),
          BaseKeys.around(RECIPE),
          record(
              FinalsPlan.Limits.class,
              real("finals.budget", Range.NOT_NEGATIVE),
              real("finals.halving-share", Range.BELOW_ONE),
              whole("finals.candidates", 1, 1024),
              whole("finals.minibatches-per-lease", 50),
              Key.wholeOrAuto("finals.minibatches", 1, 1_000_000_000),
              BudgetKeys.ROUNDS,
              record(FinalsPlan.Front.class, whole("finals.front", 1, 16), BOUNDS)),
          record(
              SearchConfig.Study.class,
              whole("study.retrained-cells", 0),
              whole("study.retrain-epochs", 1),
              whole("study.retrain-minibatches", 1),
              whole("study.permutations", 1),
              STUDY_SEEDS,
              STUDY_STRATEGIES,
              STUDY_VARY,
              Key.text("facts.study", "the name of a study", any -> true),
              Key.texts("facts.varied", "a list of keys", any -> true)),
          WORKERS,
          record(
              ControllerSettings.Checkpoints.class,
              duration("checkpoint.interval", Duration.ofMillis(10)),
              duration("checkpoint.max-age", Duration.ofMillis(10))),
          record(
              SearchConfig.Weights.class,
              choice("weights.momentum", SearchConfig.Momentum.class),
              real("weights.staleness-exponent", Range.NOT_NEGATIVE),
              flag("weights.compression"),
              GRADIENTS,
              whole("finals.average-every", 0, 100_000)),
          record(
              SearchConfig.Threads.class,
              whole("tensorflow.intra-op-threads", 0, 1024),
              whole("tensorflow.inter-op-threads", 0, 1024)),
          choice("tensorflow.gpu-math", GpuMath.class),
          choice("tensorflow.compile", Compile.class),
          choice("tensorflow.precision", PrecisionChoice.class),
          record(
              SearchConfig.Log.class,
              choice("log.console-level", Level.class),
              choice("log.file-level", Level.class),
              size("log.max-file-size", 64 * 1024),
              whole("log.max-files", 1, MAX_LOG_FILES)),
          record(
              SearchConfig.Shipping.class,
              flag("evaluation.snapshot"),
              Key.text("facts.code", "a text", any -> true),
              Key.text("facts.text", "a text", any -> true),
              Key.texts(
                  "evaluation.data",
                  "a list of files or folders inside the start folder, as relative paths without ..",
                  path -> path.matches("(?s)(?!/|(.*/)?\\.\\.(/|$)|[./]*$)[^\\x00]+")),
              Key.text(
                  "facts.data",
                  "12 hexadecimal digits, or nothing",
                  hash -> hash.matches("([0-9a-f]{12})?")),
              Key.sizeOrNone("evaluation.max-files"),
              Key.wholeOr("all", "evaluation.keep-files", 1, 1_000_000_000)),
          choice("search.replacement", Replacement.class),
          record(
              TrainingRules.class,
              record(
                  TrainingRules.Rate.class,
                  real("supernet.rate-factor", Range.POSITIVE),
                  whole("supernet.warm-up", 0, 1_000_000_000),
                  real("supernet.other-rate", Range.POSITIVE)),
              real("supernet.uniform-share", Range.BELOW_ONE),
              flag("supernet.designs"),
              whole("supernet.soap-size", 0, 4096),
              real("supernet.team-momentum", Range.BELOW_ONE),
              flag("supernet.extract")),
          Key.text("facts.supernet-settings", "a text", any -> true),
          Key.text("facts.bound-decision", "the name of a decision", any -> true),
          choice("facts.caller", List.of(Caller.values()), Caller::function),
          Key.text("facts.job", "a text", any -> true),
          ClusterKeys.ALL,
          reader -> Optional.of(reader.texts())); // must be last: it collects the keys read above

  /** The keys that say which files of a folder are read. */
  public record ListingKeys(Reading.Listing files, boolean ignoresTracked) {
    Reading.Listing listing() {
      return ignoresTracked && files == Reading.Listing.GIT ? Reading.Listing.GITIGNORE : files;
    }
  }

  /** The keys that say which decisions a search has. */
  public record LayoutKeys(RecipeName name, boolean hasParts, boolean hasLookup) {
    Layout layout() {
      if (name == OneStageKeys.NAME) {
        return Layout.ofAdditions(hasLookup);
      }
      return hasParts ? Layout.withParts() : Layout.ofCell();
    }
  }

  /** The keys of a shared model that is not the trained one. */
  public record SharedKeys(SharedModelSettings model, Regularization regularization) {}

  /** The keys from which the recipe is built. */
  public record RecipeKeys(
      RecipeName name,
      SharedKeys shared,
      TrainingSettings training,
      LstmSize lstm,
      List<Choice> choices,
      float timeWeight,
      CostModel device) {
    Recipe recipe() {
      return name == OneStageKeys.NAME
          ? new OneStageRecipe(shared.model().cells(), training, lstm, timeWeight, device)
          : RetrainingRecipe.of(
              name, shared.model(), shared.regularization(), training, lstm, choices, timeWeight);
    }
  }

  private SearchKeys() {}

  /**
   * Reads everything under {@code nas}. The settings are valid only if {@code problems} is still
   * empty afterwards.
   */
  static Optional<SearchConfig> read(Config config, List<ConfigProblem> problems) {
    SettingsReader reader = new SettingsReader(config, problems);
    Optional<SearchConfig> settings = ALL.read(reader);
    NamedRecipe.check(reader);
    OneStageKeys.check(reader);
    BaseKeys.check(reader);
    SearchRules.check(reader);
    TrainingKeys.check(reader);
    ClusterKeys.compare(reader);
    settings.ifPresent(all -> BudgetKeys.check(all, reader));
    settings.ifPresent(all -> StartWith.check(all, reader));
    settings.ifPresent(all -> SearchRules.checkPlaceholders(all, reader));
    settings.ifPresent(all -> SearchRules.checkKeptFiles(all, reader));
    reader.rejectUnknownKeys();
    return settings;
  }

  /** Returns the names of all keys that {@link #read} reads. */
  static Set<String> names(Config config) {
    SettingsReader reader = new SettingsReader(config.resolve(), new ArrayList<>());
    var _ = ALL.read(reader);
    return reader.knownKeys();
  }
}
