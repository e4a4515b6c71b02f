package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The defaults of a search that spends a budget of parameters. Whatever the user sets is left out
 * of the search.
 *
 * @param given the user's sources, with the preset and any stored run
 * @param reader reads them over reference.conf
 */
record BoundedDefaults(Config given, SettingsReader reader) {
  static final String FILE = "bounded-defaults.conf";

  private static final String HIDDEN = "model.hidden-size from-scratch.hidden-size";
  private static final String SIZES = HIDDEN + " from-scratch.embedding-size";
  private static final String OF_SGD =
      "from-scratch.learning-rate from-scratch.average-after from-scratch.initial-range from-scratch.l2";

  /** Keys that name cells with a certain number of nodes. */
  private static final String OF_WHOLE_CELLS = "start-with run.warm-start";

  /** Returns the defaults; none if the model has fixed sizes. */
  Config values() {
    if (!applies()) {
      return ConfigFactory.empty();
    }
    Config values = ConfigFactory.parseResources(getClass().getClassLoader(), FILE);
    List<String> choices = new ArrayList<>(values.getStringList("nas.finals.choose"));
    if (sets("search-space.nodes") || countsTime()) {
      choices.remove("nodes");
    }
    if (sets(SIZES) || countsTime()) {
      choices.remove("embedding-size");
    }
    if (sets("from-scratch.learning-rate from-scratch.adamw.learning-rate")) {
      choices.remove("learning-rate");
    }
    if (sets("from-scratch.dropout")) {
      choices.remove("dropout");
      values = values.withoutPath("nas.from-scratch.dropout");
    }
    if (sets(HIDDEN)) {
      values = values.withoutPath("nas.from-scratch.hidden-size");
    }
    if (sets(OF_SGD)) {
      values = values.withoutPath("nas.from-scratch.optimizer");
    }
    if (sets(OF_WHOLE_CELLS)) {
      values = values.withoutPath("nas.search-space");
    }
    return values.withValue("nas.finals.choose", ConfigValueFactory.fromAnyRef(choices, FILE));
  }

  private boolean applies() {
    if (sets(ScratchKeys.PARAMETERS.path())) {
      return ScratchKeys.PARAMETERS.read(reader).orElse(1) > 0;
    }
    return !sets(SIZES + " model.embedding-size " + OF_SGD)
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
