package org.actornas.search.config;

import java.util.List;

/** The first lines of a run, which name its recipe. A run without a language model has none. */
public final class RecipeLines {
  private RecipeLines() {}

  public static List<String> ofSearch(SearchConfig config) {
    String description = config.recipe().description();
    return config.recipeName().map(name -> "recipe %s: %s".formatted(name, description)).stream()
        .toList();
  }
}
