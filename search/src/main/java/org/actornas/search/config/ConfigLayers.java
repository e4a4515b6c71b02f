package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import java.util.Optional;
import org.actornas.checkpoint.RunFile;
import org.actornas.text.corpus.Reading;

/**
 * The sources of a configuration as {@link ConfigSources} has read them, and the defaults that lie
 * below them. Each source overrides those before it.
 */
final class ConfigLayers {
  private static final String TOKENS = "nas." + SearchKeys.TOKENS.path();
  private static final String PARTS = "nas." + SearchKeys.PARTS.path();

  private static final String TEXT = "nas.corpus.path";

  /** The configuration of the run that is continued. */
  Config stored = ConfigFactory.empty();

  Config preset = ConfigFactory.empty();
  Config file = ConfigFactory.empty();
  Config assignments = ConfigFactory.empty();
  Config options = ConfigFactory.empty();
  ConfigResolveOptions resolving = ConfigResolveOptions.defaults();
  Purpose purpose = Purpose.SEARCH;
  boolean isDemo;

  /** Whether the search is submitted to a cluster. */
  boolean forCluster;

  boolean readsWords;

  /** Whether the file is the whole config.conf of a run. */
  boolean repeatsRun;

  /** What a configuration is for. Only a single search has finals. */
  enum Purpose {
    SEARCH,
    STUDY,
    TRAINING
  }

  Config commandLine() {
    return options.withFallback(assignments);
  }

  /** Returns all sources over their defaults. Substitutions are not resolved. */
  Config merged() {
    Config given = given();
    return given.withFallback(ProgramDefaults.below(forPurpose(given), resolving));
  }

  /** Returns the sources, with the way of reading that they imply. */
  Config given() {
    Config given = over(preset);
    boolean namesRecipe =
        ProgramDefaults.sets(given, "nas." + NamedRecipe.KEY.path())
            && NamedRecipe.isIn(Reference.reader(given, resolving));
    if (namesRecipe) {
      given = over(preset.withoutPath(PARTS));
    }
    if (readsWords && !ProgramDefaults.sets(assignments, TOKENS) && isRaw(given)) {
      given = given.withValue(TOKENS, WrittenValue.plain(Reading.Tokens.WORDS.label(), "--data"));
    }
    if (lendsLookupToOtherText()) {
      given = given.withValue(OneStageKeys.LOOKUP, WrittenValue.plain(false, "reference.conf"));
    }
    if (!isDemo) {
      return given;
    }
    Config reading = ProgramDefaults.ofDemo(given, resolving);
    // A warm start needs the search space of the earlier run, and other defaults follow from that.
    Optional<Config> earlier = warmStart(given);
    Config demo =
        given
            .withFallback(reading)
            .withFallback(
                earlier
                    .filter(any -> !namesRecipe)
                    .orElse(ConfigFactory.empty())
                    .withOnlyPath(PARTS));
    return reading.isEmpty()
        ? demo
        : demo.withFallback(OneStageKeys.ofDemo(demo, Reference.reader(demo, resolving), earlier));
  }

  /** Returns sources as they count for the choice of defaults. */
  Config forPurpose(Config given) {
    return purpose == Purpose.SEARCH
        ? given
        : given.withValue("nas.finals.budget", WrittenValue.plain(0, "a study"));
  }

  /** A run has recorded its lookup for its own text, and another one may be private. */
  private boolean lendsLookupToOtherText() {
    Config typed = commandLine();
    return repeatsRun
        && stored.isEmpty()
        && typed.isResolved()
        && typed.hasPath(TEXT)
        && !typed.hasPath(OneStageKeys.LOOKUP)
        && !typed.getAnyRef(TEXT).equals(file.getAnyRef(TEXT));
  }

  private Config over(Config ofPreset) {
    return commandLine().withFallback(file).withFallback(ofPreset).withFallback(stored);
  }

  private boolean isRaw(Config given) {
    return SearchKeys.TOKENS
        .read(Reference.reader(given, resolving))
        .equals(Optional.of(Reading.Tokens.SUBWORDS));
  }

  private Optional<Config> warmStart(Config given) {
    return SearchKeys.WARM_START
        .read(Reference.reader(given, resolving))
        .filter(run -> !run.toString().isEmpty())
        .map(run -> ConfigSources.valuesOf(RunFile.CONFIG.in(run)));
  }
}
