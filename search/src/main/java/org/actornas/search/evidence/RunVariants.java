package org.actornas.search.evidence;

import static java.util.stream.Collectors.groupingBy;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.actornas.analysis.evidence.RunVariant;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.notes.SettingNotes;

/**
 * Finds the settings in which the runs of a report differ.
 *
 * <p>A key that determines a search's results always makes a variant. Any other key, such as the
 * number of workers, may differ by chance between the machines that ran the seeds. It makes a
 * variant only if two runs with the same seed differ in it.
 */
final class RunVariants {
  /** The keys that name a run or say where its files are. */
  private static final String NAMING =
      "nas\\.(run\\.(?!recipe$|strategy-class$|warm-start$).*|study\\.(seeds|strategies|vary|name|varied)|corpus\\.path)";

  private static final String RECIPE = "run.recipe";

  private RunVariants() {}

  /**
   * A run as far as its settings go.
   *
   * @param label the strategy, with its reconstruction loss
   * @param settings the values of the keys that its strategy reads, without {@code nas.}
   * @param decisive those of the keys that determine its results
   * @param varied the keys that its study has varied; other keys may have followed them
   */
  record Settings(
      String label,
      long seed,
      Map<String, String> settings,
      Set<String> decisive,
      List<String> varied) {
    static Settings of(String label, SearchConfig config) {
      Map<String, String> settings = new TreeMap<>();
      Set<String> decisive = new HashSet<>(Set.of(RECIPE, "run.warm-start", "start-with"));
      Set<String> ofResults = new HashSet<>(config.searchOf("").settings().keySet());
      // of a longer search without shared weights, only the first trials are compared
      if (!config.problem().objectives().comparesAllTrials()) {
        ofResults.add("nas.search.epochs");
      }
      config
          .values()
          .forEach(
              (key, value) -> {
                String name = key.substring("nas.".length());
                if (!key.matches(NAMING)
                    && !SettingNotes.isIgnoredBy(config.run().strategy(), name)) {
                  settings.put(name, value.replaceAll("^\"(.*)\"$", "$1"));
                  if (ofResults.contains(key)) {
                    decisive.add(name);
                  }
                }
              });
      if (config.problem().objectives().comparesAllTrials()) {
        settings.remove("search.final-selection"); // there are no final samples
      }
      return new Settings(label, config.run().seed(), settings, decisive, config.study().varied());
    }
  }

  /** Returns the variant of each run, in the same order. */
  static List<RunVariant> of(List<Settings> runs) {
    Set<String> shown = differing(runs);
    Map<String, List<String>> naming =
        runs.stream()
            .collect(
                groupingBy(
                    Settings::label,
                    Collectors.collectingAndThen(Collectors.toList(), RunVariants::naming)));
    return runs.stream()
        .map(
            run -> {
              Map<String, String> settings = new TreeMap<>(run.settings);
              settings.keySet().retainAll(shown);
              return new RunVariant(settings, Objects.requireNonNull(naming.get(run.label)));
            })
        .toList();
  }

  private static Set<String> differing(List<Settings> runs) {
    Set<String> keys = new TreeSet<>();
    Set<String> decisive =
        runs.stream().flatMap(run -> run.decisive.stream()).collect(Collectors.toSet());
    decisive.stream().filter(key -> differ(runs, key)).forEach(keys::add);
    for (List<Settings> twins :
        runs.stream().collect(groupingBy(run -> List.of(run.label, run.seed))).values()) {
      twins.get(0).settings.keySet().stream().filter(key -> differ(twins, key)).forEach(keys::add);
    }
    return keys;
  }

  private static boolean differ(List<Settings> runs, String key) {
    return runs.stream()
            .map(run -> run.settings.get(key))
            .filter(Objects::nonNull)
            .distinct()
            .count()
        > 1;
  }

  /**
   * Chooses few keys that tell all variants of one strategy apart. A recipe changes many keys at
   * once, so it comes first among equally good ones. The keys that determine results come next.
   */
  private static List<String> naming(List<Settings> runs) {
    List<String> keys =
        differing(runs).stream()
            .sorted(
                Comparator.comparing((String key) -> !key.equals(RECIPE))
                    .thenComparing(
                        key -> runs.stream().noneMatch(run -> run.decisive.contains(key))))
            .toList();
    List<String> chosen = new ArrayList<>(keys);
    chosen.removeIf(key -> runs.stream().noneMatch(run -> run.varied.contains(key)));
    while (groups(runs, chosen) < groups(runs, keys)) {
      chosen.add(
          keys.stream()
              .min(
                  Comparator.comparingLong(
                      key -> {
                        List<String> more = new ArrayList<>(chosen);
                        more.add(key);
                        return -groups(runs, more);
                      }))
              .orElseThrow());
    }
    return List.copyOf(chosen);
  }

  private static long groups(List<Settings> runs, List<String> keys) {
    return runs.stream()
        .map(run -> keys.stream().map(key -> run.settings.getOrDefault(key, "")).toList())
        .distinct()
        .count();
  }
}
