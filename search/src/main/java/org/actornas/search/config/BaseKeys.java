package org.actornas.search.config;

import com.typesafe.config.Config;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.recurrent.form.ArchitectureJson;
import org.actornas.recurrent.form.ArchitectureText;
import org.actornas.recurrent.form.RecurrentCell;
import org.actornas.recurrent.recipe.Recipe;
import org.actornas.recurrent.recipe.onestage.FurtherRecipe;
import org.actornas.runs.plan.StrategyName;

/** The keys of a run that trains one given model, in place of a search. */
public final class BaseKeys {

  public static final String FOLDER_KEY = "nas.run.base";
  private static final String MODEL_KEY = "nas.facts.base-architecture";

  private static final Key<Path> PATH = Key.file("run.base");

  static final Setting<Optional<Path>> FOLDER =
      PATH.as(folder -> Optional.of(folder).filter(any -> !folder.toString().isEmpty()));

  private static final Key<Optional<RecurrentCell>> MODEL =
      new Key<>(
          "facts.base-architecture",
          "a model, such as \"lstm + copying 400\"",
          List.of(),
          (config, key) ->
              Optional.of(config.getString(key))
                  .filter(text -> !text.isEmpty())
                  .map(text -> ArchitectureText.parse(text).architecture()),
          any -> true);

  /** The keys of the first run's search and machine, which get their defaults again. */
  private static final List<String> RESET =
      List.of(
          "budget",
          "objectives",
          "constraints",
          "start-with",
          "evaluation.repeats",
          "finals.rounds",
          "finals.minibatches",
          "facts.code",
          "run.strategy-class",
          "workers.count",
          "tensorflow.intra-op-threads",
          "tensorflow.inter-op-threads");

  /** A short text can fill two streams, and batch normalization allows no fewer. */
  private static final Map<String, Object> VALUES =
      Map.of(
          "run.strategy",
          StrategyName.RANDOM.label(),
          "evaluation.kind",
          "shared",
          "evaluation.command",
          List.of(),
          "search.epochs",
          1,
          "finals.budget",
          1,
          "finals.candidates",
          1,
          "finals.halving-share",
          0,
          "evaluation.batch-size",
          2,
          "evaluation.split-streams",
          2);

  private BaseKeys() {}

  /**
   * Turns the configuration of a run into that of a new one, which trains one model.
   *
   * @param folder has its first weights; empty for random ones
   */
  public static ResolvedConfig with(
      ResolvedConfig first, Optional<Path> folder, ArchitectureJson model) {
    Config defaults = Reference.VALUES.resolve();
    ResolvedConfig config = first;
    for (String key :
        first.settings().settings(RESET.stream().map("nas."::concat).toList()).keySet()) {
      config = first.isGiven(key) ? config : config.with(key, defaults.getAnyRef(key));
    }
    return ofOneModel(config)
        .with("nas.facts.text", "")
        .with("nas.run.warm-start", "")
        .with("nas.search-space.node", model.nodeForm().label())
        .with("nas.search-space.output", model.architecture().output().label())
        .with(MODEL_KEY, model.architecture().toString())
        .with(
            FOLDER_KEY,
            folder.map(path -> path.toAbsolutePath().normalize().toString()).orElse(""));
  }

  /** Sets the keys that leave nothing to search, and gives the run the training's time. */
  public static ResolvedConfig ofOneModel(ResolvedConfig wanted) {
    ResolvedConfig config = wanted;
    for (Map.Entry<String, Object> key : VALUES.entrySet()) {
      config = config.with("nas." + key.getKey(), key.getValue());
    }
    return wanted.settings().training().limits().timeBudget().isPresent()
        ? config.with("nas.budget.time", wanted.merged().getString("nas.from-scratch.time-budget"))
        : config;
  }

  /** Returns the configuration for a run that does not begin at the same model. */
  public static ResolvedConfig without(ResolvedConfig config) {
    return config.with(FOLDER_KEY, "").with(MODEL_KEY, "");
  }

  /** Reads a recipe, which trains the base model if there is one. */
  static Setting<Recipe> around(Setting<Recipe> first) {
    return Setting.record(Values.class, first, FOLDER, MODEL).as(Values::recipe);
  }

  /** The values from which the recipe is built. */
  public record Values(Recipe first, Optional<Path> folder, Optional<RecurrentCell> model) {

    Recipe recipe() {
      if (model.isEmpty()) {
        return first;
      }
      // the text of a model does not name its output
      RecurrentCell cell =
          new RecurrentCell(
              model.get().architecture(), first.cells().output(), model.get().parts());
      return new FurtherRecipe(first, cell, folder);
    }
  }

  static void check(SettingsReader keys) {
    keys.compare(
        PATH.path(),
        MODEL.path(),
        (Path folder, Optional<RecurrentCell> model) ->
            model.isPresent() || folder.toString().isEmpty(),
        "needs nas.facts.base-architecture. nas train RUN sets both");
    keys.compare(
        MODEL.path(),
        SearchKeys.STRATEGY.path(),
        (Optional<RecurrentCell> model, StrategyName strategy) ->
            model.isEmpty() || strategy == StrategyName.RANDOM,
        "leaves nothing to search, so nas.run.strategy must be random, and not %s");
  }
}
