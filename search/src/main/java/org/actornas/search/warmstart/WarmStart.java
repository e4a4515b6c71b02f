package org.actornas.search.warmstart;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.actornas.checkpoint.RunFile;
import org.actornas.checkpoint.UnfitFilesException;
import org.actornas.languagemodel.form.Cells;
import org.actornas.languagemodel.recipe.RecipeName;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.buffer.BufferSnapshot;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.random.CounterRandom;
import org.actornas.protocol.trial.Ranking;
import org.actornas.runs.CorpusFacts;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.runs.plan.StrategyName;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.notes.SettingNotes;
import org.actornas.search.recorder.PolicyFile;
import org.actornas.search.recorder.RunStorage;
import org.actornas.strategies.Strategies;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.actornas.strategies.proposal.SearchStrategy;
import org.actornas.tensorflow.SessionSettings;
import org.slf4j.LoggerFactory;

/**
 * Initializes a new search from an earlier one. In the same search space, a strategy with a policy
 * network inherits the earlier search's policy weights and memory buffer, so both searches must use
 * the same strategy. Otherwise, a strategy learns from the {@linkplain EarlierResults results that
 * fit}, of any search that used the same evaluation program.
 */
public final class WarmStart {

  private WarmStart() {}

  /** What a new search begins with. */
  private sealed interface Source {}

  /**
   * The demo has decisions that another command may lack. That command then runs without its
   * policy.
   */
  private record Nothing(String reason) implements Source {}

  private record Policy(PolicySnapshot snapshot) implements Source {}

  private record History(EarlierResults results, List<String> warnings, boolean isComparable)
      implements Source {}

  /**
   * Checks that the new search can learn from the earlier one.
   *
   * @throws SearchFailedException if it can't; the message says why
   */
  public static void require(SearchConfig config) throws SearchFailedException {
    try {
      var unusedSource = source(config);
      var unusedBuffer = buffer(config);
    } catch (IOException e) {
      throw new SearchFailedException(
          Reason.CONFIGURATION,
          "nas.run.warm-start = %s: %s".formatted(config.run().warmStart(), e.getMessage()),
          e);
    }
  }

  /**
   * Finds the earlier run of a submitted search among the runs of a core node. The submission has
   * NAME or runs/NAME, possibly below the folder of the user, which the node need not have.
   */
  public static ResolvedConfig among(Path runs, ResolvedConfig config) {
    Path given = config.settings().run().warmStart();
    if (given.toString().isEmpty() || isUsable(given)) {
      return config;
    }
    Path start = config.settings().evaluation().program().folders().start();
    Path name = given.startsWith(start) ? start.relativize(given) : given;
    Path own = runs.resolve(name.startsWith("runs") ? Path.of("runs").relativize(name) : name);
    return isUsable(own) || name.getNameCount() == 1
        ? config.with("nas.run.warm-start", own.toString())
        : config;
  }

  /** The settings of the earlier search for cells; empty if they are unknown or have no meaning. */
  public static Optional<SearchConfig> earlier(SearchConfig config) {
    Path earlier = config.run().warmStart();
    if (earlier.toString().isEmpty() || config.text().isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(settings(earlier));
    } catch (IOException e) {
      return Optional.empty(); // require reports it
    }
  }

  private static boolean isUsable(Path earlier) {
    return Files.isRegularFile(earlier) || Files.isRegularFile(RunFile.CONFIG.in(earlier));
  }

  /** Returns the strategy's initial state; empty if no warm start is configured. */
  public static Optional<PolicySnapshot> policy(SearchConfig config) throws UnfitFilesException {
    try {
      Optional<Source> found = source(config);
      if (found.orElse(null) instanceof Nothing nothing) {
        warn(nothing.reason());
        return Optional.empty();
      }
      return found.map(
          source ->
              source instanceof History history
                  ? learned(history, config)
                  : ((Policy) source).snapshot());
    } catch (IOException e) {
      throw new UnfitFilesException(
          "nas.run.warm-start = %s: %s".formatted(config.run().warmStart(), e.getMessage()), e);
    }
  }

  private static Optional<Source> source(SearchConfig config) throws IOException {
    Path earlier = config.run().warmStart();
    StrategyName strategy = config.run().strategy();
    if (earlier.toString().isEmpty()) {
      return Optional.empty();
    }
    if (strategy == StrategyName.RANDOM) {
      throw new IOException("the strategy random learns nothing");
    }
    boolean hasPopulation =
        !strategy.hasPolicy() && !strategy.learnsFromGradients() && !strategy.isOwn();
    boolean isComparable = config.problem().objectives().comparesAllTrials();
    if ((hasPopulation || strategy.isOwn()) && !isComparable) {
      throw new IOException(
          "the strategy %s learns from earlier results, but rewards under the shared weights of two searches cannot be compared. Only a policy can be taken over, such as that of enas"
              .formatted(strategy.label()));
    }
    boolean takesResults = hasPopulation || (strategy.hasPolicy() && isComparable);
    if (takesResults && Files.isRegularFile(earlier)) {
      return Optional.of(history(earlier, spaceBeside(earlier), config));
    }
    SearchConfig before = settings(earlier);
    boolean isSame = EarlierResults.isSame(before.space(), config.space());
    if (!isSame && !takesResults && before.recipe().name() == RecipeName.ONE_STAGE) {
      return Optional.of(
          new Nothing(
              "no effect, because that search had other decisions. To take its policy, give --recipe one-stage --set search-space.lookup=%s --set search-space.nodes=%d"
                  .formatted(before.recipe().mayLookUp(), before.recipe().cells().nodes())));
    }
    if (!isSame && !takesResults) {
      throw new IOException("that search had another search space" + wayToSpaceOf(before, config));
    }
    if (hasPopulation || !isSame) {
      History history = history(RunFile.HISTORY.in(earlier), Optional.of(before.space()), config);
      try {
        requireSameRewards(earlier, before, config);
        return Optional.of(history);
      } catch (IOException e) {
        // the default strategy must accept any run with the same space
        if (strategy != StrategyName.PREDICTOR || !isSame || config.text().isPresent()) {
          throw e;
        }
        String warning =
            e.getMessage() + ". So its results count only by their order, below all new ones";
        return Optional.of(new History(history.results(), List.of(warning), false));
      }
    }
    require("nas.run.strategy", before.run().strategy().label(), strategy.label());
    if (strategy.hasPolicy()) {
      require("nas.policy.hidden-size", before.policy().hidden(), config.policy().hidden());
    }
    return Optional.of(new Policy(policyOf(earlier)));
  }

  private static History history(Path file, Optional<SearchSpace> earlier, SearchConfig config)
      throws IOException {
    EarlierResults results =
        EarlierResults.read(
            file, earlier.orElse(config.space()), config.space(), config.problem().objectives());
    return new History(results, results.warnings(earlier.isPresent()), true);
  }

  /** Returns the search space of a history that is still in the folder of its run. */
  private static Optional<SearchSpace> spaceBeside(Path history) {
    try {
      Path file = history.toRealPath();
      return file.endsWith(RunFile.HISTORY.fileName())
          ? Optional.of(settings(file.resolveSibling("")).space())
          : Optional.empty();
    } catch (IOException e) {
      return Optional.empty(); // the user gets a warning if the history needs the space
    }
  }

  private static void requireSameRewards(Path earlier, SearchConfig before, SearchConfig now)
      throws IOException {
    Map<String, String> fixed = new TreeMap<>(now.problem().identity());
    fixed.remove("nas.constraints");
    fixed.remove("nas.from-scratch.window-dropout"); // it hardly changes a perplexity
    // named numbers keep their meaning, but a reward is that of the earlier main objective
    if (!now.problem().objectives().main().measuresReward()
        || before.problem().objectives().main().measuresReward()) {
      fixed.remove("nas.objectives");
    }
    for (Map.Entry<String, String> setting : fixed.entrySet()) {
      require(
          setting.getKey(), before.values().getOrDefault(setting.getKey(), ""), setting.getValue());
    }
    Optional<CorpusFacts> text = CorpusFacts.read(earlier);
    try {
      if (text.isPresent() && !text.get().hash().equals(now.corpus().load().hash())) {
        throw new IOException(
            "that search had another text than nas.corpus.path = " + now.corpus().path());
      }
    } catch (SearchFailedException e) {
      throw new IOException(e.getMessage(), e);
    }
  }

  /** Returns the initial contents of the memory buffer. */
  public static BufferSnapshot buffer(SearchConfig config) throws IOException {
    Path earlier = config.run().warmStart();
    if (earlier.toString().isEmpty() || !config.run().strategy().usesMemory()) {
      return BufferSnapshot.EMPTY;
    }
    if (Files.isRegularFile(earlier)
        || !EarlierResults.isSame(settings(earlier).space(), config.space())) {
      return BufferSnapshot.EMPTY; // the buffer has only indices
    }
    List<Architecture> entries;
    try {
      entries = RunStorage.buffer(earlier).entries();
    } catch (UnfitFilesException e) {
      return BufferSnapshot.EMPTY; // another version of this program wrote the checkpoint
    }
    int size = Math.min(entries.size(), config.search().memory().capacity());
    return new BufferSnapshot(
        0,
        entries.subList(
            0,
            size)); // the snapshot's epoch is 0, because the new search has not added any cells yet
  }

  private static PolicySnapshot policyOf(Path run) throws IOException {
    try {
      return new PolicyFile(run).read().restarted();
    } catch (NoSuchFileException e) {
      throw new IOException("expected a finished search", e);
    }
  }

  private static void require(String setting, Object before, Object now) throws IOException {
    if (!before.equals(now)) {
      throw new IOException("%s was %s in that search, but is %s".formatted(setting, before, now));
    }
  }

  /** Trains a new strategy on earlier results, and tells the user how many it could use. */
  private static PolicySnapshot learned(History history, SearchConfig config) {
    EarlierResults results = history.results();
    history.warnings().forEach(WarmStart::warn);
    LogEvent.WARM_STARTED.log(
        LoggerFactory.getLogger(WarmStart.class),
        results.history(),
        results.used(),
        results.results());

    try (SearchStrategy strategy =
        Strategies.open(
            config.run().strategy(),
            config.policy(),
            config.space(),
            config.problem().objectives(),
            config.problem().revisitsArchitectures(),
            new CounterRandom(config.run().seed()),
            SessionSettings.singleThreaded())) {
      Lessons.teach(
          strategy,
          config,
          results.bestFirst().stream()
              .map(one -> history.isComparable() ? one : asStopped(one))
              .toList());
      return strategy.snapshot().restarted();
    }
  }

  private static Ranking.Entry asStopped(Ranking.Entry one) {
    return new Ranking.Entry(
        one.trial().with(one.report().asLast()), one.evaluations(), one.counted(), one.unstable());
  }

  private static SearchConfig settings(Path run) throws IOException {
    try {
      return new ConfigSources().run(RunFile.CONFIG.in(run)).resolve().settings();
    } catch (InvalidConfigException e) {
      throw new IOException("expected the folder of a search: " + e.getMessage(), e);
    }
  }

  /**
   * Says how a new search gets the cells of an earlier one, after a full stop; empty if it has
   * them.
   */
  private static String wayToSpaceOf(SearchConfig before, SearchConfig now) {
    Cells cells = before.recipe().cells();

    if (!cells.layout().equals(now.recipe().cells().layout())) {
      return now.recipe().name() != before.recipe().name()
          ? ". It had the recipe " + before.recipe().name().label()
          : ". Set search-space.parts = " + before.values().get("nas.search-space.parts");
    }
    return cells.nodes() != now.recipe().cells().nodes()
        ? ". Set search-space.nodes = " + cells.nodes()
        : "";
  }

  private static void warn(String reason) {
    SettingNotes.log(SettingNotes.warning("run.warm-start", reason));
  }
}
