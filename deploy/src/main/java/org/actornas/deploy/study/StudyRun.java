package org.actornas.deploy.study;

import static java.util.stream.Collectors.joining;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.runs.plan.StrategyName;
import org.actornas.search.config.ProblemKind.Keys;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.config.StrategyReference;
import org.actornas.search.notes.SettingNotes;
import org.actornas.strategies.proposal.Replacement;

/**
 * One search of a study.
 *
 * @param variant the values of the varied keys that this strategy reads
 * @param seed the seed of all random numbers
 */
public record StudyRun(
    @JsonProperty("strategy") Method method, Map<String, String> variant, long seed) {

  /**
   * A strategy of a study.
   *
   * @param ownClass where the user's strategy is; empty for a built-in one
   */
  public record Method(StrategyName name, String ownClass) {
    public Method(StrategyName name) {
      this(name, "");
    }

    /** Returns the strategy of a run. */
    public static Method of(SearchConfig.Run run) {
      return new Method(run.strategy(), run.hasOwnStrategy() ? run.strategyClass() : "");
    }

    /**
     * Reads an entry of {@code --strategies}.
     *
     * @throws IllegalArgumentException if it names no strategy
     */
    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    public static Method parse(String text) {
      Optional<StrategyReference> own = StrategyReference.of(text);
      if (own.isPresent()) {
        return new Method(own.get().language(), text);
      }
      List<StrategyName> known =
          Arrays.stream(StrategyName.values()).filter(name -> !name.isOwn()).toList();
      return known.stream()
          .filter(name -> name.label().equals(text))
          .findFirst()
          .map(Method::new)
          .orElseThrow(
              () ->
                  new IllegalArgumentException(
                      "there is no strategy '%s'; expected %s, FILE.py:NAME, or a class with its package"
                          .formatted(
                              text,
                              known.stream().map(StrategyName::label).collect(joining(", ")))));
    }

    /** The name in the folders of a study, where a Java class has its package. */
    public String inFolders() {
      return name == StrategyName.JAVA && !ownClass.isEmpty() ? ownClass : label();
    }

    /** The name in the terminal and in the report. */
    public String label() {
      return StrategyReference.of(ownClass).map(StrategyReference::name).orElse(name.label());
    }

    /** The strategy as the user has typed it. */
    @JsonValue
    public String text() {
      return ownClass.isEmpty() ? name.label() : ownClass;
    }

    /** Returns the settings that select this strategy. */
    Map<String, String> settings() {
      Map<String, String> settings = new HashMap<>();
      settings.put("run.strategy", name.label());
      settings.put("run.strategy-class", ownClass);
      if (name == StrategyName.RANDOM) {
        settings.put("run.warm-start", ""); // random search cannot use a warm start
      }
      return settings;
    }

    /** Returns a variant without the keys that this strategy ignores. */
    Map<String, String> read(Map<String, String> variant) {
      Map<String, String> read = new LinkedHashMap<>(variant);
      read.keySet().removeIf(key -> SettingNotes.isIgnoredBy(name, key));
      return read;
    }
  }

  /**
   * Lists the runs of a study: all strategies and variants with the first seed, then all with the
   * next seed. With this order, they can be compared even if the study is interrupted. A strategy
   * runs only once for all values of a key that it ignores.
   */
  public static List<StudyRun> plan(
      List<Method> methods, List<Map<String, String>> variants, List<Long> seeds) {
    List<StudyRun> runs = new ArrayList<>();
    for (long seed : seeds) {
      for (Method method : methods) {
        for (Map<String, String> variant : variants) {
          runs.add(new StudyRun(method, method.read(variant), seed));
        }
      }
    }
    return runs.stream().distinct().toList();
  }

  /** Returns the settings that a study gives this search, except for the varied keys. */
  public Map<String, String> settings(SearchConfig study) {
    Map<String, String> settings = method.settings();
    settings.put("run.seed", Long.toString(seed));
    // do not drop bad candidates early, because the report needs full scores for all of them
    settings.put("search.race-size", "1");
    if (method.name.hasPopulation()) {
      // the best of many results would beat the fresh draws of random, whatever proposed them
      settings.put("search.final-selection", "proposals");
    }
    settings.put("search.retrained-cells", Integer.toString(study.study().retrainedCells()));
    if (study.replacement() == Replacement.AUTO
        && !study.evaluation().kind().reads(Keys.SHARED_WEIGHTS)) {
      settings.put("search.replacement", "random");
    }
    settings.put("finals.budget", "0"); // a study trains only the best cell of all its searches
    // the config.conf of this search repeats only this search
    List.of("study.seeds", "study.strategies", "study.vary").forEach(key -> settings.put(key, ""));
    settings.put("facts.varied", String.join(",", variant.keySet()));
    settings.keySet().removeAll(variant.keySet());
    return settings;
  }

  /** The name of the run and of its folder in the study. */
  public String id() {
    String strategy = inName(method.inFolders());
    String varied =
        variant.entrySet().stream()
            .map(one -> inName(one.getKey(), one.getValue()))
            .collect(joining());
    String end = "-" + seed;
    String whole = strategy + varied + end;
    return SearchConfig.Run.isId(whole)
        ? whole
        : method.name.label() + "-" + hash(strategy + varied) + end;
  }

  static String inName(String key, String value) {
    return "-" + key + "-" + inName(value);
  }

  private static String inName(String text) {
    return text.matches("[A-Za-z0-9._-]+") ? text : hash(text);
  }

  private static String hash(String text) {
    return "%08x".formatted(text.hashCode());
  }
}
