package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import com.typesafe.config.ConfigValueFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.languagemodel.recipe.RecipeName;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.StrategyName;
import org.actornas.search.config.ProblemKind.Keys;
import org.actornas.tensorflow.Device;

/**
 * Sets the defaults that depend on the kind of search and on its budget. They become ordinary
 * values, so config.conf records them.
 *
 * @param commandLine the options and assignments
 * @param files the user's file and the preset
 * @param stored the configuration of the run that is continued
 * @param forCluster whether the search is submitted, so that its workers are unknown
 */
record ProgramDefaults(Config commandLine, Config files, Config stored, boolean forCluster) {

  private static final String STRATEGY = "nas.run.strategy";
  private static final String TIMEOUT = "nas.evaluation.timeout";
  private static final String TIMEOUT_COUNTS = "nas.evaluation.timeout-counts";
  private static final String LEASE_LENGTH = "nas.workers.lease-length";
  private static final String EPOCHS = "nas.search.epochs";
  private static final String SAMPLES = "nas.search.final-samples";
  private static final String TIME_WEIGHT = "nas.search.time-weight";
  private static final String STORES_FROM = "nas.memory-buffer.first-epoch";
  private static final String RECONSTRUCTS_FROM = "nas.memory-buffer.reconstruct-from-epoch";

  /** One percent more minibatches lower the perplexity by about this many percent. */
  private static final double WORTH_OF_TIME = 0.1;

  /** Returns the defaults for the kind that the user's unresolved sources name. */
  static Config below(Config given, ConfigResolveOptions resolving) {
    SettingsReader reader = Reference.reader(given, resolving);
    if (SearchKeys.KIND.read(reader).filter(kind -> kind.reads(Keys.CORPUS)).isPresent()) {
      RecipeName name = NamedRecipe.KEY.read(reader).orElse(OneStageKeys.NAME);
      Config ofBound =
          name == OneStageKeys.NAME ? OneStageKeys.withinBound(reader) : ConfigFactory.empty();
      return ofBound.withFallback(NamedRecipe.defaults(name)).withFallback(Reference.VALUES);
    }
    if (SearchKeys.KIND.read(reader).filter(kind -> kind.reads(Keys.SUPERNET)).isEmpty()) {
      return Reference.VALUES;
    }
    Config supernet =
        ConfigFactory.parseResources(
                ProgramDefaults.class.getClassLoader(), "supernet-defaults.conf")
            .withFallback(Reference.VALUES);
    if (SearchKeys.PRETRAINED.read(reader).orElse(false)
        || SearchKeys.TRIAL_MINIBATCHES.read(reader).orElse(0) > 0) {
      return with(
          with(supernet, "nas.search.shared-minibatches", 0),
          STRATEGY,
          StrategyName.PREDICTOR.label());
    }
    // A policy settles on one end of a front, and then only that end's weights are trained.
    return Goals.KEYS.read(reader).filter(goals -> goals.objectives().size() > 1).isPresent()
        ? with(supernet, STRATEGY, StrategyName.EVOLUTION.label())
        : supernet;
  }

  /** Changes the resolved configuration of all sources. Its mistakes are reported later. */
  Config over(Config merged) {
    SettingsReader reader = new SettingsReader(merged, new ArrayList<>());
    Optional<ProblemKind> kind = SearchKeys.KIND.read(reader);
    Budget budget = BudgetKeys.BUDGET.read(reader).orElse(Budget.NONE);
    if (kind.isEmpty()) {
      return merged;
    } else if (kind.get().reads(Keys.SHARED_WEIGHTS)) {
      boolean chargesTime =
          budget.has(Budget.Part.TIME)
              && SearchKeys.PARTS.read(reader).orElse(false)
              && !NamedRecipe.KEY.read(reader).equals(Optional.of(OneStageKeys.NAME))
              && !isGiven(TIME_WEIGHT)
              && !sets(stored, TIME_WEIGHT);
      Config config =
          kind.get().reads(Keys.SUPERNET) ? withLeaseLength(merged, budget, reader) : merged;
      return withSharedWeights(
          chargesTime ? with(config, TIME_WEIGHT, WORTH_OF_TIME) : config, budget);
    }
    boolean isTuning = kind.get().reads(Keys.COMMAND) || kind.get().reads(Keys.JAVA);
    Config config =
        isTuning && !isGiven(STRATEGY) && !sets(stored, STRATEGY)
            ? with(merged, STRATEGY, StrategyName.PREDICTOR.label())
            : merged;
    config = isTuning ? withTimeout(config) : config;
    return budget.parts().stream().anyMatch(this::replacesEpochs)
        ? withEarlyMemory(with(config, EPOCHS, Key.AUTO))
        : config;
  }

  /** Leases follow the time in a new search that cannot repeat exactly anyway. */
  private Config withLeaseLength(Config config, Budget budget, SettingsReader reader) {
    boolean varies =
        forCluster
            || budget.has(Budget.Part.TIME)
            || SearchKeys.DEVICES.read(reader).orElse(List.of()).stream()
                .anyMatch(one -> !one.equals(Device.CPU));
    return varies
            && !isGiven(LEASE_LENGTH)
            && !isGiven("nas.finals.minibatches-per-lease")
            && !sets(stored, STRATEGY)
        ? with(config, LEASE_LENGTH, "1 minute")
        : config;
  }

  /** A budget often ends a search in its first epoch, so enas-memory cannot wait for the second. */
  private Config withEarlyMemory(Config config) {
    return Stream.of(STORES_FROM, RECONSTRUCTS_FROM, "nas.search.controller-steps")
            .anyMatch(key -> isGiven(key) || sets(stored, key))
        ? config
        : with(with(config, STORES_FROM, 0), RECONSTRUCTS_FROM, 1);
  }

  /** The user's own timeout limits a whole trial. The default of a new search does not. */
  private Config withTimeout(Config config) {
    if (isGiven(TIMEOUT_COUNTS) || (!isGiven(TIMEOUT) && sets(stored, STRATEGY))) {
      return config;
    }
    return with(config, TIMEOUT_COUNTS, isGiven(TIMEOUT) ? "run" : "silence");
  }

  /** A short search has one final sample for every three seconds. */
  private Config withSharedWeights(Config merged, Budget budget) {
    Config config =
        budget.has(Budget.Part.EVALUATIONS) && replacesEpochs(Budget.Part.EVALUATIONS)
            ? with(merged, EPOCHS, Key.AUTO)
            : merged;
    return budget.has(Budget.Part.TIME)
            && !isGiven(SAMPLES)
            && !sets(stored, SAMPLES)
            && config.hasPath(SAMPLES)
        ? with(
            config,
            SAMPLES,
            Math.min(config.getInt(SAMPLES), Math.max(8, budget.time().toSeconds() / 3)))
        : config;
  }

  /** Epochs that are given with a budget limit it, but --evaluations overrides those of a file. */
  private boolean replacesEpochs(Budget.Part part) {
    String key = "nas.budget." + part.label();
    if (stored.isResolved()
        && stored.hasPath(EPOCHS)
        && stored.getAnyRef(EPOCHS).equals(Key.AUTO)) {
      return !sets(commandLine, EPOCHS); // the first file may be given again, with its epochs
    }
    return isGiven(EPOCHS)
        ? part == Budget.Part.EVALUATIONS && sets(commandLine, key) && !sets(commandLine, EPOCHS)
        : isGiven(key);
  }

  private boolean isGiven(String key) {
    return sets(commandLine, key) || sets(files, key);
  }

  static boolean sets(Config source, String key) {
    try {
      return source.hasPathOrNull(key);
    } catch (ConfigException.NotResolved e) {
      return true; // its value is a substitution
    }
  }

  private static Config with(Config config, String key, Object value) {
    return config.hasPath(key)
        ? config.withValue(key, ConfigValueFactory.fromAnyRef(value, "reference.conf"))
        : config;
  }
}
