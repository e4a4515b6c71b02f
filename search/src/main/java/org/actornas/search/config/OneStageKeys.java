package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.actornas.protocol.log.Labelled;
import org.actornas.recurrent.recipe.RecipeName;
import org.actornas.recurrent.speed.CostModel;
import org.actornas.recurrent.training.model.LstmSize;

/**
 * The keys that only the recipe one-stage has or lacks, and the demo commands that get this recipe.
 */
final class OneStageKeys {
  static final String FILE = "one-stage-defaults.conf";
  static final RecipeName NAME = RecipeName.ONE_STAGE;

  static final Key<CostModel> DEVICE = Key.choice("search.assumed-device", CostModel.class);

  static final List<UnusedKeys> UNUSED =
      List.of(
          unused(
              "The shared model is the trained one, so use the keys of from-scratch, such as from-scratch.hidden-size",
              "model",
              "regularization",
              "search.learning-rate"),
          unused(
              "Remove it, because only the chosen model is trained. --recipe parts has several finalists",
              "finals.candidates",
              "finals.halving-share",
              "finals.choose"),
          unused(
              "Remove it, because the residual cell has the paper's highway nodes and averages its leaves",
              "search-space.node",
              "search-space.output",
              "from-scratch.memory"));

  /** The further keys with which a demo command has a meaning that this recipe would change. */
  private static final List<String> OF_OTHER_DEMOS =
      List.of(
          "start-with",
          "from-scratch.optimizer",
          "evaluation.compare-from-step",
          "policy.architectures-per-step",
          "finals.rounds");

  private static final Set<LstmSize> YARDSTICKS = Set.of(LstmSize.NONE, LstmSize.SAME_TIME);

  private static final String RECIPE = "nas." + NamedRecipe.KEY.path();
  private static final String YARDSTICK = "nas." + SearchKeys.LSTM.path();
  static final String LOOKUP = "nas." + SearchKeys.LOOKUP.path();

  private OneStageKeys() {}

  static boolean isName(Optional<RecipeName> named) {
    return named.equals(Optional.of(NAME));
  }

  private static UnusedKeys unused(String remedy, String... groups) {
    return new UnusedKeys(List.of(groups), NamedRecipe.KEY.path(), NAME.label(), remedy);
  }

  /**
   * Returns the defaults that a bound changes. A model that contained its text would not be small.
   */
  static Config withinBound(SettingsReader given) {
    return isName(NamedRecipe.in(given)) && isBounded(given)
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

  private static boolean isBounded(SettingsReader given) {
    return TrainingKeys.PARAMETERS.read(given).orElse(0) > 0;
  }

  /** Whether a stored run has this recipe. */
  static boolean isIn(Config run) {
    return run.hasPath(RECIPE) && run.getString(RECIPE).equals(NAME.label());
  }

  /**
   * Lets a bound on the command line replace the widths and the lookup in the config.conf of a run.
   */
  static Config reconciled(Config merged, Config commandLine) {
    Config result = merged;
    if (ProgramDefaults.sets(commandLine, "nas." + TrainingKeys.PARAMETERS.path())) {
      for (Map.Entry<String, ConfigValue> key :
          withinBound(new SettingsReader(merged, new ArrayList<>())).entrySet()) {
        result =
            ProgramDefaults.sets(commandLine, key.getKey())
                ? result
                : result.withValue(key.getKey(), key.getValue());
      }
    }
    return result;
  }

  /**
   * Returns the demo's recipe, yardstick and lookup; nothing if its command needs another recipe.
   * Only the demo has a lookup unasked, because its text is public.
   *
   * @param earlier the configuration of the run of its warm start, if it has one
   */
  static Config ofDemo(Config given, SettingsReader reader, Optional<Config> earlier) {
    boolean applies =
        ProgramDefaults.sets(given, RECIPE)
            ? isName(NamedRecipe.in(reader))
            : suits(given, reader) && earlier.stream().allMatch(OneStageKeys::isIn);
    return applies
        ? ConfigFactory.parseMap(
            Map.of(
                RECIPE,
                NAME.label(),
                YARDSTICK,
                Labelled.labelOf(LstmSize.SAME_TIME),
                LOOKUP,
                !isBounded(reader)),
            FILE)
        : ConfigFactory.empty();
  }

  private static boolean suits(Config given, SettingsReader reader) {
    Config released =
        SearchKeys.LSTM.read(reader).filter(YARDSTICKS::contains).isPresent()
            ? given.withoutPath(YARDSTICK)
            : given;
    Config chosen = new AutoRecipe(released, reader).values().withoutPath("nas.model");
    return chosen.equals(NamedRecipe.defaults(RecipeName.PARTS).withoutPath("nas.model"))
        && !ProgramDefaults.sets(released, YARDSTICK)
        && Stream.concat(
                UNUSED.stream().flatMap(unused -> unused.groups().stream()),
                OF_OTHER_DEMOS.stream())
            .noneMatch(key -> ProgramDefaults.sets(given, "nas." + key));
  }

  static void check(SettingsReader keys) {
    boolean isOneStage = keys.has(NamedRecipe.KEY.path(), Optional.of(NAME));
    reserve(keys, SearchKeys.LOOKUP, true);
    reserve(keys, SearchKeys.GRADIENTS, true);
    reserve(keys, DEVICE, CostModel.GPU);
    keys.compare(
        SearchKeys.LSTM.path(),
        NamedRecipe.KEY.path(),
        (LstmSize size, Optional<RecipeName> name) -> YARDSTICKS.contains(size) == isOneStage,
        isOneStage
            ? "expected none or same-time with the recipe %s"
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
        (T value, Optional<RecipeName> name) -> !value.equals(own) || isName(name),
        "needs --recipe one-stage, but the recipe is %s");
  }
}
