package org.actornas.deploy.study;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.StudySettings;
import org.actornas.search.problem.StartFolder;

/** Gives each search of a study its settings and its folder. */
public final class SearchPlanner {
  /** The keys that say only where a search is, and how it came to be planned. */
  private static final Set<String> OF_NO_RESULT =
      Set.of("nas.run.directory", "nas.run.id", "nas." + StartFolder.KEY, "nas.facts.varied");

  private final StudySettings settings;
  private final String option;
  private final Map<StudyRun, ResolvedConfig> variants = new HashMap<>();
  private final Map<StudyRun, ResolvedConfig> searches = new HashMap<>();

  /**
   * @param option the option or key that lists the variants, for error messages
   */
  public SearchPlanner(StudySettings settings, String option) {
    this.settings = settings;
    this.option = option;
  }

  /**
   * Returns the searches by the names of their folders. Where an earlier search has the very same
   * settings, that one is returned instead.
   */
  public Map<String, StudyRun> place(List<StudyRun> wanted, Map<String, StudyRun> earlier)
      throws InvalidConfigException {
    Map<String, StudyRun> known = new LinkedHashMap<>(earlier);
    Map<String, StudyRun> placed = new LinkedHashMap<>();
    for (StudyRun run : wanted) {
      String name = known.containsKey(run.id()) ? run.id() : twin(run, known).orElse(run.id());
      placed.put(name, known.computeIfAbsent(name, any -> run));
    }
    return placed;
  }

  private Optional<String> twin(StudyRun run, Map<String, StudyRun> known)
      throws InvalidConfigException {
    for (Map.Entry<String, StudyRun> entry : known.entrySet()) {
      StudyRun other = entry.getValue();
      if (other.seed() == run.seed()
          && other.method().equals(run.method())
          && areTwins(ofAnySeed(other), ofAnySeed(run))) {
        return Optional.of(entry.getKey());
      }
    }
    return Optional.empty();
  }

  static boolean areTwins(ResolvedConfig one, ResolvedConfig other) {
    // a word of a command may be a number in one search and a text in the other
    return one.settings().command().equals(other.settings().command())
        && one.settings().values().keySet().stream()
            .filter(key -> !key.equals("nas.evaluation.command"))
            .allMatch(key -> OF_NO_RESULT.contains(key) || one.agreesWith(other, key));
  }

  /** Returns the settings that the study would have with a search's strategy and variant. */
  public ResolvedConfig variant(StudyRun run) throws InvalidConfigException {
    ResolvedConfig config = variants.get(seedless(run));
    if (config == null) {
      config = settings.of(run.method().settings(), option, run.variant());
      variants.put(seedless(run), config);
    }
    return config;
  }

  /** Returns the sources of a new search, without its name and its folder. */
  public ConfigSources sources(StudyRun run) throws InvalidConfigException {
    ResolvedConfig variant = variant(run);
    ConfigSources sources = new ConfigSources().repeating(variant);
    run.settings(variant.settings()).forEach((key, value) -> sources.option("a study", key, value));
    return sources;
  }

  private ResolvedConfig ofAnySeed(StudyRun run) throws InvalidConfigException {
    ResolvedConfig config = searches.get(seedless(run));
    if (config == null) {
      config = sources(seedless(run)).resolve();
      searches.put(seedless(run), config);
    }
    return config;
  }

  private static StudyRun seedless(StudyRun run) {
    return new StudyRun(run.method(), run.variant(), 0);
  }
}
