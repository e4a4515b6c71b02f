package org.actornas.search.config;

import java.util.ArrayList;
import java.util.List;
import org.actornas.protocol.log.Diagnostic;

/** The first lines of a run, which name its recipe. A run without a language model has none. */
public final class RecipeLines {
  private RecipeLines() {}

  public static List<String> ofSearch(SearchConfig config) {
    return of(config, config.recipe().description(), config.recipeChoice().note());
  }

  /**
   * Describes only what a training uses.
   *
   * @param isNew whether the configuration is the training's own, and not that of an earlier run
   */
  public static List<String> ofTraining(SearchConfig config, boolean isNew) {
    return of(
        config, config.recipe().trainingDescription(), isNew ? config.recipeChoice().note() : "");
  }

  private static List<String> of(SearchConfig config, String description, String note) {
    List<String> lines = new ArrayList<>();
    config.recipeName().ifPresent(name -> lines.add("recipe %s: %s".formatted(name, description)));
    if (!note.isEmpty()) {
      lines.add(Diagnostic.note("defaults-changed", note).line());
    }
    return lines;
  }
}
