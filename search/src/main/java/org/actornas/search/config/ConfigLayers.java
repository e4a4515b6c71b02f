package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigResolveOptions;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.languagemodel.recipe.RecipeName;
import org.actornas.text.corpus.Reading;

/**
 * The sources of a configuration as {@link ConfigSources} has read them, and the defaults that lie
 * below them. Each source overrides those before it.
 */
final class ConfigLayers {
  private static final String TOKENS = "nas." + SearchKeys.TOKENS.path();
  private static final String RECIPE = "nas." + NamedRecipe.KEY.path();

  private static final String TEXT = "nas.corpus.path";

  /** The configuration of the run that is continued. */
  Config stored = ConfigFactory.empty();

  Config preset = ConfigFactory.empty();
  Config file = ConfigFactory.empty();
  Config assignments = ConfigFactory.empty();
  Config options = ConfigFactory.empty();
  ConfigResolveOptions resolving = ConfigResolveOptions.defaults();
  boolean isStudy;
  boolean isDemo;

  /** Whether the search is submitted to a cluster. */
  boolean forCluster;

  boolean readsWords;

  /** Whether nothing is trained, so that the recipe does not matter. */
  boolean readsOnlyText;

  /** Whether the file is the whole config.conf of a run. */
  boolean repeatsRun;

  /** Whether a run has recorded that file, so that its unused keys may be those of a release. */
  boolean isRecorded;

  Config commandLine() {
    return options.withFallback(assignments);
  }

  /** Returns all sources over their defaults. Substitutions are not resolved. */
  Config merged() {
    Config given = given();
    return given.withFallback(ProgramDefaults.below(given, resolving));
  }

  /** Returns the sources, with the recipe and the way of reading that they imply. */
  private Config given() {
    Config given = commandLine().withFallback(file).withFallback(preset).withFallback(stored);
    if (isStudy || (forCluster && listsSearches(given)) || !sharesCells(given)) {
      given =
          given.withFallback(
              WrittenValue.plain(RecipeName.FIXED.label(), "reference.conf").atPath(RECIPE));
    }
    if (readsWords && !ProgramDefaults.sets(assignments, TOKENS) && isRaw(given)) {
      given = given.withValue(TOKENS, WrittenValue.plain(Reading.Tokens.WORDS.label(), "--data"));
    }
    if (repeatsRunWithOtherText() && !commandLine().hasPath(OneStageKeys.LOOKUP)) {
      // A run has recorded its lookup for its own text, and another one may be private.
      given = given.withValue(OneStageKeys.LOOKUP, WrittenValue.plain(false, "reference.conf"));
    }
    return isDemo && sharesCells(given) && !ProgramDefaults.sets(given, "nas.corpus")
        ? ofDemo(given)
        : given;
  }

  /** The demo reads the glosses as raw text. */
  private Config ofDemo(Config given) {
    Config demo =
        given.withValue(
            TOKENS, WrittenValue.plain(Reading.Tokens.SUBWORDS.label(), "reference.conf"));
    SettingsReader keys = Reference.reader(demo, resolving);
    return NamedRecipe.KEY.read(keys).equals(Optional.of(OneStageKeys.NAME))
        ? demo.withFallback(OneStageKeys.ofDemo(keys))
        : demo;
  }

  /** Whether the keys describe a study, which a cluster then gets in place of one search. */
  private boolean listsSearches(Config given) {
    SettingsReader keys = Reference.reader(given, resolving);
    return Stream.of(SearchKeys.STUDY_SEEDS, SearchKeys.STUDY_STRATEGIES, SearchKeys.STUDY_VARY)
        .anyMatch(key -> key.read(keys).filter(list -> !list.isEmpty()).isPresent());
  }

  /** Whether the search trains the shared weights of a language model, as one-stage must. */
  private boolean sharesCells(Config given) {
    return SearchKeys.KIND.read(Reference.reader(given, resolving)).stream()
        .allMatch(
            kind ->
                kind.reads(ProblemKind.Keys.CORPUS) && kind.reads(ProblemKind.Keys.SHARED_WEIGHTS));
  }

  boolean repeatsRunWithOtherText() {
    Config typed = commandLine();
    return repeatsRun
        && stored.isEmpty()
        && typed.isResolved()
        && typed.hasPath(TEXT)
        && !typed.getAnyRef(TEXT).equals(file.getAnyRef(TEXT));
  }

  private boolean isRaw(Config given) {
    return SearchKeys.TOKENS
        .read(Reference.reader(given, resolving))
        .equals(Optional.of(Reading.Tokens.SUBWORDS));
  }
}
