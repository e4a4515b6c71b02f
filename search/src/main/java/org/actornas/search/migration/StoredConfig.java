package org.actornas.search.migration;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValueFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.actornas.protocol.trial.Objectives;

/** Lifts the config.conf of any release to today's keys and values. */
public final class StoredConfig {
  private static final String ADDED_FILE = "added-keys.conf";

  /** The value of each added key that reproduces the behaviour before the key existed. */
  static final Config ADDED =
      ConfigFactory.parseResources(StoredConfig.class.getClassLoader(), ADDED_FILE);

  /** Today's name of each renamed key. */
  static final Map<String, String> RENAMED =
      Map.ofEntries(
          Map.entry("nas.run.caller", "nas.facts.caller"),
          Map.entry("nas.run.job", "nas.facts.job"),
          Map.entry("nas.run.code", "nas.facts.code"),
          Map.entry("nas.run.text", "nas.facts.text"),
          Map.entry("nas.run.data", "nas.facts.data"),
          Map.entry("nas.run.base-architecture", "nas.facts.base-architecture"),
          Map.entry("nas.corpus.formats", "nas.facts.text-rules"),
          Map.entry("nas.corpus.seen-lines", "nas.facts.seen-lines"),
          Map.entry("nas.study.name", "nas.facts.study"),
          Map.entry("nas.study.varied", "nas.facts.varied"),
          Map.entry("nas.supernet.settings", "nas.facts.supernet-settings"),
          Map.entry("nas.supernet.bound-decision", "nas.facts.bound-decision"));

  /** A run that had one of these keys goes on with today's behaviour. */
  static final List<String> REMOVED =
      List.of(
          "nas.run.recipe-note",
          "nas.from-scratch.decay-with-time",
          "nas.evaluation.link-paths",
          "nas.supernet.keep-best",
          "nas.weights.own-optimizers");

  static final String RECIPE = "nas.run.recipe";
  static final String UNNAMED = "auto";
  static final String COMMAND = "nas.evaluation.command";

  private static final String CALLER = "nas.facts.caller";
  private static final String SHRINK_JOB = "actornas.shrink_job";
  private static final String KIND_KEY = "nas.evaluation.kind";
  private static final String BOUND = "nas.from-scratch.parameters";
  private static final String FILES = "nas.corpus.files";

  /** The line of {@code evaluation.kind}, as the releases before the saved objectives wrote it. */
  private static final Pattern KIND =
      Pattern.compile("(?m)^    kind = \"(shared|scratch|command|java)\"$");

  private StoredConfig() {}

  /** Returns a stored configuration in today's form. One that has it already stays as it is. */
  public static Config lifted(Config stored) {
    return withCaller(withListing(withRecipe(renamed(stored).withFallback(ADDED))));
  }

  /** Gives the keys of a text that a cluster has stored today's names. It may have only some. */
  public static Config renamed(Config stored) {
    Config config = stored;
    for (Map.Entry<String, String> key : RENAMED.entrySet()) {
      if (valueOf(config, key.getKey()).isPresent()) {
        config =
            config
                .withValue(key.getValue(), config.getValue(key.getKey()))
                .withoutPath(key.getKey());
      }
    }
    for (String key : REMOVED) {
      config = config.withoutPath(key);
    }
    return config;
  }

  /** Whether a run's config.conf has the command that it runs, and not one cut at its commas. */
  public static boolean storesItsCommand(Config stored) {
    return stored.hasPath("nas.evaluation.repeats");
  }

  /** The objectives of a run that has not saved them, from the text of its config.conf. */
  public static Optional<Objectives> objectives(String text) {
    Matcher kind = KIND.matcher(text);
    if (!kind.find()) {
      return Optional.empty();
    }
    return Optional.of(kind.group(1).equals("shared") ? Objectives.PERPLEXITY : Objectives.REWARD);
  }

  /** Names the recipe that other keys have chosen. */
  private static Config withRecipe(Config config) {
    if (!has(config, RECIPE, UNNAMED)) {
      return config;
    }
    boolean isLanguageModel = has(config, KIND_KEY, "shared") || has(config, KIND_KEY, "scratch");
    if (has(config, BOUND, "0")) {
      return with(config, RECIPE, "fixed");
    }
    if (!isLanguageModel) { // its bound has had no effect
      return with(with(with(config, RECIPE, "fixed"), BOUND, 0), "nas.from-scratch.hidden-size", 1);
    }
    return with(
        config, RECIPE, has(config, "nas.search-space.parts", "true") ? "parts" : "bounded");
  }

  private static Config withListing(Config config) {
    return has(config, FILES, "gitignore")
        ? with(with(config, FILES, "git"), "nas.facts.ignores-tracked-files", true)
        : config;
  }

  /** Only the command has told which Python function had started a search. */
  private static Config withCaller(Config config) {
    String command =
        valueOf(config, COMMAND).filter(List.class::isInstance).map(Object::toString).orElse("");
    if (command.contains("only actornas.search_model can")
        || command.contains("actornas._choices")) {
      return with(config, CALLER, "actornas.search_model");
    } else if (isOfShrink(command)) {
      List<String> renamed =
          config.getStringList(COMMAND).stream()
              .map(word -> word.replace(SHRINK_JOB, "actornas._shrink.job"))
              .toList();
      Config called = with(with(config, CALLER, "actornas.shrink"), COMMAND, renamed);
      return with(called, "nas.supernet.extract", true); // see SlicedShrink
    }
    return config;
  }

  static boolean isOfShrink(String command) {
    return command.contains("only actornas.shrink can") || command.contains(SHRINK_JOB);
  }

  private static boolean has(Config config, String key, String value) {
    return valueOf(config, key).map(Object::toString).equals(Optional.of(value));
  }

  /** Empty if a key is missing, or a user has edited it. Validation reports any mistake later. */
  private static Optional<Object> valueOf(Config config, String key) {
    try {
      return Optional.of(config.getAnyRef(key));
    } catch (ConfigException e) {
      return Optional.empty();
    }
  }

  private static Config with(Config config, String key, Object value) {
    return config.withValue(key, ConfigValueFactory.fromAnyRef(value, ADDED_FILE));
  }
}
