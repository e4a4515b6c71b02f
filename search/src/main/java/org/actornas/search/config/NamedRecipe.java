package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.actornas.languagemodel.fit.OpenKeys;
import org.actornas.languagemodel.recipe.RecipeName;
import org.actornas.runs.plan.StrategyName;

/** The key {@code run.recipe}: the defaults of each recipe, and the keys that it cannot honour. */
final class NamedRecipe {
  static final String BOUNDED_FILE = "bounded-defaults.conf";
  static final String PARTS_FILE = "parts-defaults.conf";
  private static final Config BOUNDED = resource(BOUNDED_FILE);
  private static final Config PARTS = resource(PARTS_FILE).withFallback(BOUNDED);
  private static final Config ONE_STAGE = resource(OneStageKeys.FILE).withFallback(PARTS);

  static final Key<RecipeName> KEY = Key.choice("run.recipe", RecipeName.class);

  private NamedRecipe() {}

  /** Returns the defaults that override reference.conf. */
  static Config defaults(RecipeName name) {
    return switch (name) {
      case FIXED -> ConfigFactory.empty();
      case BOUNDED -> BOUNDED;
      case PARTS -> PARTS;
      case ONE_STAGE -> ONE_STAGE;
    };
  }

  private static Config resource(String file) {
    return ConfigFactory.parseResources(NamedRecipe.class.getClassLoader(), file);
  }

  /** Rejects the values that belong to another recipe. */
  static void check(SettingsReader keys) {
    keys.compare(
        KEY.path(),
        SearchKeys.KIND.path(),
        (RecipeName name, ProblemKind kind) ->
            name == RecipeName.FIXED || kind.reads(ProblemKind.Keys.CORPUS),
        "does not fit nas.evaluation.kind = %s: only the language model has recipes");
    String bound = TrainingKeys.PARAMETERS.path();
    String parts = SearchKeys.PARTS.path();
    rule(
        keys,
        RecipeName.FIXED,
        bound,
        (Integer most) -> most == 0,
        "has no bound. Give --parameters 0, or --recipe bounded or parts");
    for (RecipeName name : List.of(RecipeName.BOUNDED, RecipeName.PARTS)) {
      rule(
          keys,
          name,
          bound,
          (Integer most) -> most > 0,
          "needs a bound, such as 240k. For a model without one, give --recipe fixed");
    }
    rule(
        keys,
        RecipeName.BOUNDED,
        parts,
        (Boolean has) -> !has,
        "has no parts. For a bound with parts, give --recipe parts");
    for (RecipeName name : List.of(RecipeName.PARTS, RecipeName.ONE_STAGE)) {
      rule(
          keys,
          name,
          parts,
          (Boolean has) -> has,
          "always has parts. For a bound without parts, give --recipe bounded");
      rule(
          keys,
          name,
          SearchKeys.STRATEGY.path(),
          (StrategyName strategy) -> !strategy.learnsFromGradients(),
          "has no gradient for the choice of a part, which this strategy needs. Choose another strategy, or --recipe bounded");
      String noTime =
          "cannot search for a time per token, which is not measured for parts. Give --recipe fixed or bounded";
      rule(keys, name, "objectives", (List<?> all) -> all.size() <= 1, noTime);
      rule(keys, name, "constraints", (List<?> all) -> all.isEmpty(), noTime);
    }
  }

  /** Rejects the choices of the finals that would have no effect. */
  private static void checkChoices(SettingsReader keys) {
    var _ = KEY.read(keys);
    var _ = TrainingKeys.CHOICES.read(keys);
    rule(
        keys,
        RecipeName.PARTS,
        "finals.choose",
        (List<String> all) -> !all.contains("nodes"),
        "lets the controller decide the nodes. Remove nodes from the list");
    rule(
        keys,
        RecipeName.FIXED,
        "finals.choose",
        (List<String> all) -> !all.contains("embedding-size"),
        "keeps the given sizes. Remove embedding-size from the list, or give --recipe bounded");
  }

  private static <T> void rule(
      SettingsReader keys, RecipeName name, String key, Predicate<T> fits, String reason) {
    keys.compare(
        key,
        KEY.path(),
        (T value, RecipeName named) -> named != name || fits.test(value),
        "the recipe %s " + reason);
  }

  /**
   * Rejects the unused keys that the user has changed. Those of a preset, and those of a file whose
   * cause the command line overrides, get their defaults instead. So the config.conf of a new run
   * passes this check again.
   *
   * @param isNew whether the layers describe a new run
   */
  static ResolvedConfig withoutUnusedKeys(
      ResolvedConfig config, ConfigLayers layers, boolean isNew, List<ConfigProblem> problems) {
    SearchConfig settings = config.settings();
    boolean repeatsRecipe =
        layers.isRecorded && !ProgramDefaults.sets(layers.commandLine(), "nas." + KEY.path());
    boolean isChosenNow = isNew && !repeatsRecipe;
    if (settings.text().isEmpty() || layers.readsOnlyText) {
      return config;
    }
    if (isChosenNow) {
      checkChoices(new SettingsReader(config.merged(), problems));
    }
    RecipeName name = settings.recipe().name();
    Config defaults = defaults(name).withFallback(Reference.VALUES).resolve();
    ResolvedConfig result = config;
    for (UnusedKeys unused : UnusedKeys.of(settings)) {
      boolean fileCounts =
          isChosenNow
              && (unused.isOfRecipe()
                  || !ProgramDefaults.sets(layers.commandLine(), "nas." + unused.cause()));
      for (String key : new TreeSet<>(settings.values().keySet())) {
        if (!unused.contains(key) || isSame(config.merged(), defaults, key)) {
          continue;
        }
        boolean isFitted = key.equals(OpenKeys.DECAY); // whatever the optimizer is
        if (ProgramDefaults.sets(layers.commandLine(), key)
            || (fileCounts && !isFitted && ProgramDefaults.sets(layers.file, key))) {
          problems.add(
              new ConfigProblem(
                  key,
                  text(config.merged(), key),
                  config.source(key),
                  "the recipe %s does not use this key%s. %s"
                      .formatted(
                          name.label(),
                          unused.isOfRecipe() ? "" : " " + unused.condition(),
                          unused.remedy())));
        } else if (isChosenNow && !isFitted) {
          result = result.with(key, defaults.getAnyRef(key));
        }
      }
    }
    return result;
  }

  /** A flag from the command line is a text, and a number may have other digits. */
  private static boolean isSame(Config one, Config other, String key) {
    return text(one, key).equals(text(other, key)) || one.getValue(key).equals(other.getValue(key));
  }

  private static String text(Config config, String key) {
    return config.getAnyRef(key) instanceof List<?> list ? list.toString() : config.getString(key);
  }
}
