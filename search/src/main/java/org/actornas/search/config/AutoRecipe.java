package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigObject;
import com.typesafe.config.ConfigValue;
import com.typesafe.config.ConfigValueFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.recurrent.recipe.RecipeName;
import org.actornas.runs.plan.StrategyName;
import org.actornas.text.corpus.Reading;

/**
 * The released rules that choose a recipe if none is named. They never change. A key that a recipe
 * would not use leads to another recipe, and the finals leave alone what the user sets.
 *
 * @param given the user's sources, with the preset and any stored run
 * @param reader reads them over reference.conf
 */
record AutoRecipe(Config given, SettingsReader reader) {
  private static final String FILE = NamedRecipe.BOUNDED_FILE;

  private static final String HIDDEN = "model.hidden-size from-scratch.hidden-size";
  private static final String SIZES = HIDDEN + " from-scratch.embedding-size";
  private static final String OF_SGD =
      "from-scratch.learning-rate from-scratch.average-after from-scratch.initial-range from-scratch.l2";

  private static final String NODES = "nas.search-space.nodes";

  /** Returns the defaults. A model with fixed sizes only gets its parts. */
  Config values() {
    boolean hasParts = hasParts();
    Config parts = NamedRecipe.defaults(RecipeName.PARTS);
    if (!applies()) {
      return hasParts
          ? parts.withOnlyPath("nas." + SearchKeys.PARTS.path())
          : ConfigFactory.empty();
    }
    Config values = hasParts ? parts : NamedRecipe.defaults(RecipeName.BOUNDED);
    List<String> choices = new ArrayList<>(values.getStringList("nas.finals.choose"));
    if (sets("search-space.nodes") || countsTime()) {
      choices.remove("nodes");
      values = values.withoutPath("nas.model.share-depth");
    }
    if (sets(SIZES) || countsTime()) {
      choices.remove("embedding-size");
    }
    if (sets("from-scratch.learning-rate from-scratch.adamw.learning-rate")) {
      choices.remove("learning-rate");
    }
    if (sets("from-scratch.dropout")) {
      choices.remove("dropout");
    }
    if (sets(HIDDEN)) {
      values = values.withoutPath("nas.from-scratch.hidden-size");
    }
    if (sets(OF_SGD)) {
      values = values.withoutPath("nas.from-scratch.optimizer");
    }
    for (ConfigObject entry : StartWith.KEY.read(reader).orElse(List.of())) {
      int needed = StartWith.nodes(entry).orElse(hasParts ? 1 : Reference.VALUES.getInt(NODES));
      values =
          values.withValue(
              NODES, ConfigValueFactory.fromAnyRef(Math.max(needed, values.getInt(NODES)), FILE));
    }
    return values.withValue("nas.finals.choose", ConfigValueFactory.fromAnyRef(choices, FILE));
  }

  /** Lets a size on the command line lift the bound of a stored run, and the other way round. */
  static Config reconciled(Config stored, Config commandLine) {
    String bound = "nas." + TrainingKeys.PARAMETERS.path();
    String hidden = "nas.from-scratch.hidden-size";
    boolean setsBound = ProgramDefaults.sets(commandLine, bound);
    // the note explains the sizes with which the run began
    Config merged =
        setsBound || ProgramDefaults.sets(commandLine, hidden)
            ? stored.withValue(RecipeNote.KEY, ConfigValueFactory.fromAnyRef("", FILE))
            : stored;
    if (setsBound == ProgramDefaults.sets(commandLine, hidden)
        || !merged.hasPath(hidden)
        || !merged.hasPath(bound)
        || NamedRecipe.isIn(new SettingsReader(merged, new ArrayList<>()))) {
      return merged;
    }
    ConfigValue zero = ConfigValueFactory.fromAnyRef(0, FILE);
    if (!setsBound) {
      return merged.withValue(bound, zero);
    }
    if (!merged.getAnyRef(bound).toString().equals("0")) {
      return merged.withValue(hidden, zero);
    }
    return merged.getAnyRef(hidden).equals(0)
        ? merged.withValue(hidden, merged.getValue("nas.model.hidden-size"))
        : merged;
  }

  /** Raw text gets the parts, unless the search cannot decide them. */
  private boolean hasParts() {
    if (sets(SearchKeys.PARTS.path())) {
      return SearchKeys.PARTS.read(reader).orElse(false);
    }
    return SearchKeys.TOKENS.read(reader).equals(Optional.of(Reading.Tokens.SUBWORDS))
        && SearchKeys.STRATEGY.read(reader).filter(StrategyName::learnsFromGradients).isEmpty()
        && !countsTime();
  }

  private boolean applies() {
    if (sets(TrainingKeys.PARAMETERS.path())) {
      return TrainingKeys.PARAMETERS.read(reader).orElse(1) > 0;
    }
    return !sets(SIZES + " model.embedding-size finals.yardstick " + OF_SGD)
        && !countsTime()
        && SearchKeys.KIND.read(reader).orElseThrow().reads(ProblemKind.Keys.SHARED_WEIGHTS)
        && Key.real("finals.budget", Key.Range.POSITIVE).read(reader).isPresent();
  }

  private boolean countsTime() {
    return Goals.KEYS
        .read(reader)
        .filter(goals -> goals.objectives().size() > 1 || !goals.constraints().isEmpty())
        .isPresent();
  }

  /** Whether the user sets one of some keys or groups, which are separated by spaces. */
  private boolean sets(String keys) {
    return Stream.of(keys.split(" ")).anyMatch(key -> ProgramDefaults.sets(given, "nas." + key));
  }
}
