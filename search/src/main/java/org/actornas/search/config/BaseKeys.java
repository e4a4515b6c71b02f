package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.actornas.languagemodel.form.ArchitectureJson;
import org.actornas.languagemodel.form.ArchitectureText;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.recipe.Recipe;
import org.actornas.languagemodel.recipe.onestage.FurtherRecipe;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.runs.json.JsonText;
import org.actornas.runs.plan.StrategyName;

/** The keys of a run that trains one given model, in place of a search. */
public final class BaseKeys {

  public static final String FOLDER_KEY = "nas.run.base";
  public static final String MODEL_KEY = "nas.facts.base-architecture";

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
                  .filter(text -> !text.isEmpty() && !text.startsWith("{")) // JSON is of a supernet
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
          "run.strategy-class");

  private static final List<String> MACHINE =
      List.of("workers.count", "tensorflow.intra-op-threads", "tensorflow.inter-op-threads");

  /** The keys that would bring in another architecture or another length. */
  private static final List<String> RESET_OF_SUPERNET =
      List.of(
          "budget",
          "constraints",
          "start-with",
          "finals.rounds",
          "finals.front",
          "finals.bounds",
          "facts.bound-decision",
          "supernet.designs",
          "supernet.other-rate",
          "search.retrained-cells",
          "run.strategy-class",
          "run.warm-start");

  private static final Map<String, Object> SUPERNET_VALUES =
      Map.of(
          "run.strategy",
          StrategyName.RANDOM.label(),
          "search.epochs",
          1,
          "search.shared-minibatches",
          0,
          "search.controller-steps",
          1,
          "search.final-samples",
          1,
          "finals.budget",
          1,
          "finals.candidates",
          1,
          "finals.halving-share",
          0);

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
    ResolvedConfig config = reset(reset(first, RESET, first::isGiven), MACHINE, first::isGiven);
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

  /**
   * Turns the configuration of a supernet into that of a run which trains one architecture. The
   * search space has no other one, and the shared weights stay as the program has made them.
   */
  public static ResolvedConfig ofSupernet(ResolvedConfig first, Architecture one, int minibatches) {
    SearchSpace space = first.settings().space();
    List<ConfigObject> decisions = new ArrayList<>();
    space
        .choicesOf(one)
        .forEach(
            (name, value) ->
                decisions.add(
                    ConfigFactory.parseString(
                            "name = %s, choices = [%s]"
                                .formatted(JsonText.write(name), JsonText.write(value)))
                        .root()));
    boolean trainsTrials = first.settings().search().trainsTrials();
    ResolvedConfig config =
        reset(reset(first, RESET_OF_SUPERNET, any -> false), MACHINE, first::isGiven);
    for (Map.Entry<String, Object> key : SUPERNET_VALUES.entrySet()) {
      config = config.with("nas." + key.getKey(), key.getValue());
    }
    return config
        .with("nas.search.pretrained", !trainsTrials)
        .with("nas.search.trial-minibatches", trainsTrials ? 1 : 0)
        .with("nas.search-space.decisions", decisions)
        .with("nas.finals.minibatches", minibatches)
        .with(MODEL_KEY, space.json(one));
  }

  private static ResolvedConfig reset(
      ResolvedConfig first, List<String> keys, Predicate<String> stays) {
    Config defaults = Reference.VALUES.resolve();
    ResolvedConfig config = first;
    for (String key :
        first.settings().settings(keys.stream().map("nas."::concat).toList()).keySet()) {
      config = stays.test(key) ? config : config.with(key, defaults.getAnyRef(key));
    }
    return config;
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
