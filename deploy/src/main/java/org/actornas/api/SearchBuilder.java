package org.actornas.api;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.programs.trial.TrialSettings;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.plan.StrategyName;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ProblemKind;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.FittedDefaults;
import org.actornas.search.lifecycle.LifeCycle;
import org.actornas.search.lifecycle.LocalRun;
import org.actornas.search.lifecycle.RunningSearch;
import org.actornas.search.local.LocalSearch;
import org.actornas.search.problem.ConfiguredTrials;
import org.actornas.search.problem.FoundDevices;
import org.actornas.search.problem.OwnStrategy;
import org.actornas.search.problem.SearchParts.JavaParts;
import org.actornas.search.problem.StartFolder;
import org.actornas.tensorflow.NativeCache;
import org.actornas.text.corpus.CorpusException;
import org.actornas.worker.engine.Workload;

/**
 * Describes a search and starts it. Everything except the evaluator and the decisions has a
 * default.
 */
public final class SearchBuilder {
  /** Keeps Akka from exiting the JVM, which belongs to the user's program. */
  private static final Config AKKA =
      ConfigFactory.parseString("akka.jvm-exit-on-fatal-error = off");

  private final Optional<Evaluator> evaluator;
  private final Optional<Path> file;
  private final Map<String, Object> settings = new LinkedHashMap<>();
  private Optional<Strategy> own = Optional.empty();

  /**
   * @param decisions the decisions of each architecture, in order
   */
  public SearchBuilder(Evaluator evaluator, Decision... decisions) {
    this.evaluator = Optional.of(evaluator);
    this.file = Optional.empty();
    set("search-space.decisions", List.of(decisions).stream().map(Decision::hocon).toList());
    set("evaluation.kind", "java");
  }

  private SearchBuilder(Path file) {
    this.evaluator = Optional.empty();
    this.file = Optional.of(file);
  }

  /**
   * Describes the search that {@code nas run --config FILE} would start, such as one for a cell
   * with shared weights. The methods of the builder replace the file's settings.
   */
  public static SearchBuilder fromConfig(Path file) {
    return new SearchBuilder(file);
  }

  /** Adds an objective of which more is better. The first one says which architecture is best. */
  public SearchBuilder maximize(String name) {
    return add("objectives", Map.of("name", name, "goal", "max"));
  }

  /** Adds an objective of which less is better. */
  public SearchBuilder minimize(String name) {
    return add("objectives", Map.of("name", name, "goal", "min"));
  }

  /** Requires that one of the evaluator's numbers does not exceed a bound. */
  public SearchBuilder atMost(String name, double max) {
    return add("constraints", Map.of("name", name, "max", max));
  }

  /** Requires that one of the evaluator's numbers reaches a bound. */
  public SearchBuilder atLeast(String name, double min) {
    return add("constraints", Map.of("name", name, "min", min));
  }

  /** Requires that one of the evaluator's numbers is within two bounds. */
  public SearchBuilder between(String name, double min, double max) {
    return add("constraints", Map.of("name", name, "min", min, "max", max));
  }

  /** Adds settings that run first. Decisions that they leave out are random. */
  public SearchBuilder startWith(Map<String, ?> choices) {
    return add("start-with", Objects.requireNonNull(JavaValues.forConfig(List.of(choices)).get(0)));
  }

  private SearchBuilder add(String key, Object entry) {
    List<?> earlier = settings.get(key) instanceof List<?> list ? list : List.of();
    return set(key, Stream.concat(earlier.stream(), Stream.of(entry)).toList());
  }

  /** Ends the search after this many trials, including those before a resume. */
  public SearchBuilder evaluations(int evaluations) {
    return set("budget.evaluations", evaluations);
  }

  /** Starts no further trial after this time. */
  public SearchBuilder time(Duration time) {
    return set("budget.time", time.toMillis() + "ms");
  }

  /** Starts no further trial once the first objective is at least this good. */
  public SearchBuilder target(double target) {
    return set("budget.target", target);
  }

  /** Starts no further trial after this many in a row have brought no improvement. */
  public SearchBuilder patience(int trials) {
    return set("budget.patience", trials);
  }

  /** Spends the last trials on repeats of the best architectures, whose fresh mean then decides. */
  public SearchBuilder confirmations(int trials) {
    return set("budget.confirmations", trials);
  }

  /** Sets the number of epochs, and how many architectures each epoch evaluates. */
  public SearchBuilder epochs(int epochs, int evaluations) {
    return set("search.epochs", epochs).set("search.controller-steps", evaluations);
  }

  /** Sets the number of evaluations that run at the same time. */
  public SearchBuilder workers(int workers) {
    return set("workers.count", workers);
  }

  /** Chooses a strategy by its name, as {@code nas run --strategy} does. */
  public SearchBuilder strategy(String name) {
    own = Optional.empty();
    return set("run.strategy", name);
  }

  /** Sets a custom strategy for choosing architectures. */
  public SearchBuilder strategy(Strategy strategy) {
    own = Optional.of(strategy);
    return set("run.strategy", "java");
  }

  /**
   * Sets the folder of the run. If the folder contains a stopped or interrupted search with the
   * same settings, {@link #start} continues that search. Keys that this builder does not set then
   * keep the values that the search was started with. By default, each search gets a new folder in
   * {@code runs}.
   */
  public SearchBuilder folder(Path folder) {
    Path path = folder.toAbsolutePath().normalize();
    return set("run.directory", path.resolveSibling("").toString())
        .set("run.id", String.valueOf(path.getFileName()));
  }

  /**
   * Lets a language model of the recipe one-stage look up its training text, which it then
   * contains.
   */
  public SearchBuilder lookup() {
    return set("search-space.lookup", true);
  }

  /**
   * Sets any key of the configuration, such as {@code set("evaluation.attempts", 1)}.
   *
   * @param key the key without the prefix {@code nas.}
   */
  public SearchBuilder set(String key, Object value) {
    settings.put(key, value);
    return this;
  }

  /**
   * Starts the search without waiting for it to finish.
   *
   * @throws SearchException if a setting is wrong, or the search in the folder cannot be continued
   */
  public Search start() {
    try {

      ConfigSources sources = new ConfigSources().preset(ConfigSources.DEFAULT_PRESET);
      file.ifPresent(sources::file);
      settings.forEach((key, value) -> sources.option("set(\"" + key + "\")", key, value));
      int cores = Runtime.getRuntime().availableProcessors();
      if (file.isEmpty()) {
        return start(sources.continuingNamedRun().resolve().on(cores));
      }
      ResolvedConfig written = StartFolder.record(sources.continuingNamedRun()).resolve();
      int workers = written.on(cores).settings().workers().count();
      return start(FittedDefaults.of(written, workers, line -> {}).on(cores));
    } catch (InvalidConfigException
        | SearchFailedException
        | IOException
        | CorpusException
        | NativeCache.UnusableCacheException e) {
      throw new SearchException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SearchException(e);
    }
  }

  private Search start(ResolvedConfig config)
      throws SearchFailedException, InvalidConfigException, IOException, InterruptedException {
    SearchConfig.Run named = config.settings().run();
    ProblemKind kind = config.settings().evaluation().kind();
    if (evaluator.isPresent() && kind.reads(ProblemKind.Keys.SHARED_WEIGHTS)) {
      throw new SearchFailedException(
          SearchFailedException.Reason.CONFIGURATION,
          "nas.evaluation.kind is %s, but an Evaluator has no shared weights. Start this search with nas run, or with SearchBuilder.fromConfig"
              .formatted(kind));
    }
    if (named.strategy() == StrategyName.JAVA && own.isEmpty() && !named.hasOwnStrategy()) {
      throw new SearchFailedException(
          SearchFailedException.Reason.CONFIGURATION,
          "the search has a custom strategy (nas.run.strategy = java). Pass it to"
              + " strategy(Strategy)");
    }
    LocalRun run = LifeCycle.createOrAmend(config, this::workload);
    try {
      SearchSpace space = config.settings().space();
      EventQueue events = new EventQueue(space);
      JavaParts java = new JavaParts(own.map(strategy -> new StrategyCalls(strategy, space)));
      RunningSearch running = run.start(new LocalSearch(), AKKA, events, Optional.of(java));
      return Search.of(run.directory().path(), running, run.lock(), events);
    } catch (SearchFailedException | IOException | InterruptedException | RuntimeException e) {
      run.abandon();
      throw e;
    }
  }

  private Workload workload(SearchConfig config) throws SearchFailedException {
    if (own.isEmpty()) {
      OwnStrategy.require(config);
    }
    if (evaluator.isEmpty()) {
      return LifeCycle.loadProblem(config);
    }
    FoundDevices.require(config);
    return ConfiguredTrials.workload(
        config,
        seat ->
            new EvaluatorCalls(
                evaluator.orElseThrow(),
                // an evaluator has no output, so it never counts as silent
                config.evaluation().trial().timeoutCounts() == TrialSettings.TimeoutCounts.SILENCE
                    ? config.evaluation().program().unlimited()
                    : config.evaluation().program(),
                ConfiguredTrials.scoring(config),
                seat.progress()::incrementAndGet));
  }
}
