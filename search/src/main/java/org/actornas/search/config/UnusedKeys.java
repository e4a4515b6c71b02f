package org.actornas.search.config;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.actornas.languagemodel.training.model.SgdMethod;

/**
 * Keys that a recipe does not read, because of the value of another key.
 *
 * @param groups keys or groups of keys, without {@code nas.}
 * @param cause the other key, without {@code nas.}
 */
public record UnusedKeys(List<String> groups, String cause, String value, String remedy) {
  private static final String OPTIMIZER = "from-scratch.optimizer";

  private static final List<UnusedKeys> ALL =
      List.of(
          new UnusedKeys(
              List.of("from-scratch.adamw"),
              OPTIMIZER,
              "sgd",
              "Set from-scratch.optimizer = adamw, or use from-scratch.learning-rate"),
          new UnusedKeys(
              List.of(
                  "from-scratch.learning-rate",
                  "from-scratch.average-after",
                  "from-scratch.initial-range"),
              OPTIMIZER,
              "adamw",
              "Set from-scratch.optimizer = sgd, or use the keys of from-scratch.adamw"),
          new UnusedKeys(
              List.of("model.share-depth"),
              SearchKeys.PARTS.path(),
              "true",
              "Remove it, because the controller decides the depth"),
          new UnusedKeys(
              List.of("search.time-weight"),
              SearchKeys.PARTS.path(),
              "false",
              "Remove it, because only parts are charged for their time"));

  public static List<UnusedKeys> of(SearchConfig config) {
    Map<String, String> causes =
        Map.of(
            NamedRecipe.KEY.path(),
            config.recipe().name().label(),
            OPTIMIZER,
            config.training().method() instanceof SgdMethod ? "sgd" : "adamw",
            SearchKeys.PARTS.path(),
            String.valueOf(config.values().get("nas." + SearchKeys.PARTS.path())));
    return Stream.concat(ALL.stream(), OneStageKeys.UNUSED.stream())
        .filter(unused -> unused.value.equals(causes.get(unused.cause)))
        .toList();
  }

  /** Whether the recipe never reads these keys. */
  boolean isOfRecipe() {
    return cause.equals(NamedRecipe.KEY.path());
  }

  /** Names the other key, as in "with from-scratch.optimizer = sgd". */
  public String condition() {
    return "with %s = %s".formatted(cause, value);
  }

  /** Whether these keys include one, which begins with {@code nas.}. */
  public boolean contains(String key) {
    return Key.isIn(groups.stream().map(group -> "nas." + group).toList(), key);
  }
}
