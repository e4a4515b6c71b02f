package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.recurrent.recipe.RecipeName;

/**
 * Says which keys have led the {@link AutoRecipe} away from the usual defaults, and what else that
 * has changed.
 */
final class RecipeNote {
  static final String KEY = "nas.run.recipe-note";

  /** The changes that matter most, which the note lists first. */
  private static final List<String> FIRST =
      List.of(
          "nas.search-space.parts",
          "nas.from-scratch.parameters",
          "nas.from-scratch.hidden-size",
          "nas.from-scratch.optimizer",
          "nas.search-space.nodes");

  private final ConfigLayers layers;

  /** The resolved values of all keys. */
  private final Config merged;

  /** The text, the kind of search and the preset, from which the usual recipe follows. */
  private final Config basis;

  private final Config usualDefaults;

  private RecipeNote(ConfigLayers layers, Config merged) {
    this.layers = layers;
    this.merged = merged;
    this.basis =
        only(List.of("nas.corpus.tokens", "nas.evaluation.kind")).withFallback(layers.preset);
    this.usualDefaults = defaults(basis);
  }

  /**
   * Returns the note; empty if no key has changed another, as in any stored configuration.
   *
   * @param merged the resolved layers, which are valid
   */
  static Optional<String> of(ConfigLayers layers, Config merged, SearchConfig settings) {
    return settings.text().isEmpty()
            || settings.recipeChoice().isNamed()
            || !layers.stored.isEmpty()
        ? Optional.empty()
        : new RecipeNote(layers, merged).text(settings);
  }

  private Optional<String> text(SearchConfig settings) {
    RecipeName chosen = settings.recipe().name();
    Config given = layers.given();
    if (defaults(given).equals(usualDefaults)) {
      return Optional.empty();
    }
    List<String> keys = Reference.ENTRIES.stream().map(Map.Entry::getKey).sorted().toList();
    List<String> set = keys.stream().filter(key -> ProgramDefaults.sets(given, key)).toList();
    Config usual =
        only(set)
            .withFallback(usualDefaults)
            .withFallback(Reference.VALUES)
            .resolve(layers.resolving);
    List<String> changes =
        Stream.concat(FIRST.stream(), keys.stream())
            .distinct()
            .filter(
                key ->
                    layers.purpose != ConfigLayers.Purpose.TRAINING
                        || key.startsWith("nas.from-scratch."))
            .filter(
                key -> UnusedKeys.of(settings).stream().noneMatch(unused -> unused.contains(key)))
            .filter(key -> !usual.getValue(key).equals(merged.getValue(key)))
            .map(
                key ->
                    "%s from %s to %s"
                        .formatted(shortened(key), shown(usual, key), shown(merged, key)))
            .toList();
    if (changes.isEmpty()) {
      return Optional.empty();
    }
    RecipeName expected = nameOf(basis);
    List<String> causes =
        set.stream().filter(key -> !defaults(withBasis(key)).equals(usualDefaults)).toList();
    List<String> decisive =
        causes.stream().filter(key -> nameOf(withBasis(key)) != expected).toList();
    return Optional.of(
        "%s %s. With --recipe %s, a key changes only itself. Without it, these have changed: %s.%s"
            .formatted(
                named(decisive.isEmpty() || expected == chosen ? causes : decisive),
                expected == chosen
                    ? "changed other keys"
                    : "chose the recipe %s in place of %s"
                        .formatted(chosen.label(), expected.label()),
                expected.label(),
                String.join(", ", changes),
                expected != chosen && chosen == RecipeName.FIXED
                    ? " Vocabulary and dropout are not fitted to the text."
                    : ""));
  }

  private Config withBasis(String key) {
    return only(List.of(key)).withFallback(basis);
  }

  /** Returns the recipe that some valid values alone lead to. */
  private RecipeName nameOf(Config given) {
    SettingsReader keys = Reference.reader(given.withFallback(defaults(given)), layers.resolving);
    return RecipeName.of(
        TrainingKeys.PARAMETERS.read(keys).orElseThrow() > 0,
        SearchKeys.PARTS.read(keys).orElseThrow());
  }

  private String named(List<String> keys) {
    return keys.stream().map(this::cause).distinct().collect(Collectors.joining(" and "));
  }

  /** The demo takes this key from the run of its warm start. */
  private String cause(String key) {
    boolean isTaken = !ProgramDefaults.sets(layers.commandLine().withFallback(layers.file), key);
    return isTaken ? SearchKeys.WARM_START.path() : shortened(key);
  }

  private Config defaults(Config given) {
    Config counted = layers.forPurpose(given);
    return new AutoRecipe(counted, Reference.reader(counted, layers.resolving)).values();
  }

  private Config only(List<String> keys) {
    Config some = ConfigFactory.empty();
    for (String key : keys) {
      some = some.withValue(key, merged.getValue(key));
    }
    return some;
  }

  private static String shortened(String key) {
    return key.substring("nas.".length());
  }

  private static String shown(Config values, String key) {
    Object value = values.getAnyRef(key);
    return value instanceof Number
        ? new BigDecimal(value.toString()).stripTrailingZeros().toPlainString()
        : value.toString();
  }
}
