package org.actornas.search.config;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Derives the settings of each search from those of its study.
 *
 * <p>A study's config.conf has a value for every key, so no key follows another there. This class
 * resolves the study's first sources with and without a variant, and lays the difference over
 * config.conf. All other keys keep their values, even if a later release has other defaults.
 */
public final class StudySettings {
  /** The keys in which the commands of one study may differ. */
  private static final String OF_A_COMMAND = "nas\\.(run\\.(?!recipe$)|study\\.|facts\\.).*";

  /** A report compares only strategies that have the same search space and the same program. */
  private static final List<String> OF_THE_PROBLEM =
      List.of("nas." + SearchKeys.PARTS.path(), ConfigCheck.COMMAND);

  private final ResolvedConfig study;
  private final Optional<GivenSources> given;
  private final Config unvaried;

  /**
   * @param given the sources of the study's first command. Without them, a varied key changes only
   *     itself
   */
  public StudySettings(ResolvedConfig study, Optional<GivenSources> given)
      throws InvalidConfigException {
    this.study = study;
    this.given = given.filter(StudySettings::areValid);
    this.unvaried = here(first()).merged();
  }

  /** The sources were valid when they were stored, but the keys may have changed since. */
  private static boolean areValid(GivenSources given) {
    try {
      var _ = here(new ConfigSources().ofStudy(given));
      return true;
    } catch (InvalidConfigException e) {
      return false;
    }
  }

  /** Returns the sources in a form that can be stored, if they alone give a study's settings. */
  public static Optional<GivenSources> storable(ConfigSources sources, ResolvedConfig study) {
    try {
      GivenSources given = sources.given();
      ResolvedConfig alone = here(new ConfigSources().ofStudy(given));
      boolean agrees =
          study.settings().values().keySet().stream()
              .allMatch(key -> key.matches(OF_A_COMMAND) || study.agreesWith(alone, key));
      return agrees ? Optional.of(given) : Optional.empty();
    } catch (ConfigException | InvalidConfigException e) {
      return Optional.empty(); // they need the study's config.conf
    }
  }

  /**
   * Returns the settings of a variant.
   *
   * @param strategy the values that select the strategy
   * @param option the option or key that lists the variants, for error messages
   */
  public ResolvedConfig of(Map<String, String> strategy, String option, Map<String, String> variant)
      throws InvalidConfigException {
    ResolvedConfig varied =
        here(first().varying(option, variant).withStrategy(strategy, OF_THE_PROBLEM));
    List<String> named =
        Stream.concat(strategy.keySet().stream(), variant.keySet().stream())
            .map("nas."::concat)
            .toList();
    Config changes = ConfigFactory.empty();
    for (Map.Entry<String, ConfigValue> entry : varied.merged().entrySet()) {
      String key = entry.getKey();
      if (Key.isIn(named, key)
          || !unvaried.hasPath(key)
          || !WrittenValue.hocon(unvaried.getValue(key))
              .equals(WrittenValue.hocon(entry.getValue()))) {
        changes = changes.withValue(key, entry.getValue());
      }
    }
    Config merged = changes.withFallback(study.merged().withoutPath("akka"));
    List<ConfigProblem> problems = new ArrayList<>();
    Optional<SearchConfig> settings = SearchKeys.read(merged, problems);
    if (!problems.isEmpty()) {
      throw new InvalidConfigException(problems, List.of());
    }
    return new ResolvedConfig(settings.orElseThrow(), merged, varied.notes());
  }

  private ConfigSources first() {
    ConfigSources sources = new ConfigSources();
    return given.isPresent() ? sources.ofStudy(given.get()) : sources.repeating(study);
  }

  private static ResolvedConfig here(ConfigSources sources) throws InvalidConfigException {
    return sources.resolve().on(Runtime.getRuntime().availableProcessors());
  }
}
