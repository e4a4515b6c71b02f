package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.actornas.languagemodel.recipe.RecipeName;
import org.actornas.languagemodel.speed.CostModel;
import org.actornas.languagemodel.training.model.LstmSize;
import org.actornas.protocol.log.Labelled;

/** The keys that only the recipe one-stage has or lacks. */
final class OneStageKeys {
  static final String FILE = "one-stage-defaults.conf";
  static final RecipeName NAME = RecipeName.ONE_STAGE;

  static final Key<CostModel> DEVICE = Key.choice("search.assumed-device", CostModel.class);

  static final List<UnusedKeys> UNUSED =
      List.of(
          unused(
              "Use the keys of from-scratch, such as from-scratch.hidden-size. --recipe fixed, bounded and parts have this key",
              "model",
              "regularization",
              "search.learning-rate"),
          unused(
              "Remove it, because only the chosen model is trained. --recipe parts has several finalists",
              "finals.candidates",
              "finals.halving-share",
              "finals.choose"),
          unused(
              "Remove it, because the residual cell has the paper's highway nodes and averages its leaves. --recipe fixed and bounded have this key",
              "search-space.node",
              "search-space.output",
              "from-scratch.memory"));

  private static final Set<LstmSize> YARDSTICKS = Set.of(LstmSize.NONE, LstmSize.SAME_TIME);

  private static final String YARDSTICK = "nas." + SearchKeys.LSTM.path();
  static final String LOOKUP = "nas." + SearchKeys.LOOKUP.path();

  private OneStageKeys() {}

  private static UnusedKeys unused(String remedy, String... groups) {
    return new UnusedKeys(List.of(groups), NamedRecipe.KEY.path(), NAME.label(), remedy);
  }

  /**
   * Returns the defaults that a bound changes. A model that contained its text would not be small.
   */
  static Config withinBound(SettingsReader given) {
    return isBounded(given)
        ? ConfigFactory.parseMap(
            Map.of(
                LOOKUP,
                false,
                "nas.from-scratch.hidden-size",
                0,
                "nas.from-scratch.embedding-size",
                0),
            FILE)
        : ConfigFactory.empty();
  }

  static boolean isBounded(SettingsReader given) {
    return TrainingKeys.PARAMETERS.read(given).orElse(0) > 0;
  }

  /**
   * Returns the demo's yardstick and lookup. Only its text is public, so that a model may hold it.
   */
  static Config ofDemo(SettingsReader given) {
    return ConfigFactory.parseMap(
        Map.of(YARDSTICK, Labelled.labelOf(LstmSize.SAME_TIME), LOOKUP, !isBounded(given)), FILE);
  }

  static void check(SettingsReader keys) {
    boolean isOneStage = keys.has(NamedRecipe.KEY.path(), NAME);
    reserve(keys, SearchKeys.LOOKUP, true);
    reserve(keys, SearchKeys.GRADIENTS, true);
    reserve(keys, DEVICE, CostModel.GPU);
    keys.compare(
        SearchKeys.LSTM.path(),
        NamedRecipe.KEY.path(),
        (LstmSize size, RecipeName name) -> YARDSTICKS.contains(size) == isOneStage,
        isOneStage
            ? "expected none or same-time with the recipe %s. --recipe fixed, bounded and parts have the other sizes"
            : "needs --recipe one-stage, but the recipe is %s");
    keys.compare(
        "from-scratch.hidden-size",
        TrainingKeys.PARAMETERS.path(),
        (Integer hidden, Integer bound) -> !isOneStage || hidden > 0 || bound > 0,
        "expected at least 1 with nas.from-scratch.parameters = %s, because there is no bound to fill");
  }

  /** Rejects a value unless the recipe is one-stage. */
  private static <T> void reserve(SettingsReader keys, Key<T> key, T own) {
    keys.compare(
        key.path(),
        NamedRecipe.KEY.path(),
        (T value, RecipeName name) -> !value.equals(own) || name == NAME,
        "needs --recipe one-stage, but the recipe is %s");
  }
}
