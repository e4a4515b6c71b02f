package org.actornas.deploy.study;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.RunFile;
import org.actornas.deploy.study.StudyRun.Method;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.lifecycle.LifeCycle;

/** Reads from the folders of a study's searches what each of them has run. */
public final class SearchFolders {
  private SearchFolders() {}

  /** Rebuilds the record of a study that has no study.json. */
  public static StudyRecord recordOf(Path study, Consumer<String> warnings)
      throws IOException, SearchFailedException, InvalidConfigException {
    ResolvedConfig shared = LifeCycle.stored(study);
    Map<String, StudyRun> searches = new LinkedHashMap<>();
    for (Path folder : Disk.list(study).stream().sorted().toList()) {
      String name = String.valueOf(folder.getFileName());
      if (SearchConfig.Run.isId(name)
          && name.matches(".*(?<!\\.cut)-\\d+")
          && Files.exists(RunFile.CONFIG.in(folder))) {
        try {
          searches.put(name, runOf(name, LifeCycle.stored(folder), shared));
        } catch (InvalidConfigException e) {
          warnings.accept(
              Diagnostic.warning(
                      "search-unreadable",
                      "the study leaves out %s: %s".formatted(folder, e.getMessage()))
                  .line());
        }
      }
    }
    List<StudyRun> runs = List.copyOf(searches.values());
    return StudyRecord.NONE.plus(
        new StudyLists(
            runs.stream().map(StudyRun::method).toList(),
            runs.stream().filter(run -> !ignoresAKey(run, runs)).map(StudyRun::variant).toList(),
            runs.stream().map(StudyRun::seed).sorted().toList()),
        searches);
  }

  /** Whether a search has the variant of another, without a key that its strategy ignores. */
  private static boolean ignoresAKey(StudyRun run, List<StudyRun> runs) {
    return runs.stream()
        .map(StudyRun::variant)
        .anyMatch(
            other ->
                !other.equals(run.variant()) && run.method().read(other).equals(run.variant()));
  }

  /** A key was varied if the folder's name has it, or if its value is not the study's. */
  private static StudyRun runOf(String name, ResolvedConfig search, ResolvedConfig study) {
    SearchConfig.Run run = search.settings().run();
    StudyRun plain = new StudyRun(Method.of(run), Map.of(), run.seed());
    if (name.equals(plain.id())) {
      return plain;
    }
    Map<String, String> ofEach = plain.settings(study.settings());
    Map<String, String> variant = new LinkedHashMap<>();
    List<String> keys =
        search.settings().values().keySet().stream()
            .map(key -> key.substring("nas.".length()))
            .filter(VariedKeys::canVary)
            .sorted(Comparator.comparingInt(name::indexOf))
            .toList();
    for (String key : keys) {
      String path = "nas." + key;
      String value = search.assigned(path);
      boolean differs =
          !value.equals(ofEach.get(key))
              && !SearchConfig.PROGRAM_CONDITIONS.contains(path)
              && !search.agreesWith(study, path);
      if (differs || name.contains(StudyRun.inName(key, value) + "-")) {
        variant.put(key, value);
      }
    }
    return new StudyRun(plain.method(), variant, plain.seed());
  }

  /** Leaves out each search that repeats an earlier one, because it is no further evidence. */
  public static List<Path> distinct(List<Path> searches, Consumer<String> notes)
      throws SearchFailedException {
    Map<Path, ResolvedConfig> distinct = new LinkedHashMap<>();
    for (Path search : searches) {
      ResolvedConfig config;
      try {
        config = LifeCycle.stored(search);
      } catch (InvalidConfigException e) {
        throw new SearchFailedException(
            SearchFailedException.Reason.FILES, String.valueOf(e.getMessage()), e);
      }
      distinct.entrySet().stream()
          .filter(earlier -> SearchPlanner.areTwins(earlier.getValue(), config))
          .findFirst()
          .ifPresentOrElse(
              twin ->
                  notes.accept(
                      Diagnostic.note(
                              "search-repeated",
                              "%s has the settings of %s, so the report counts them once"
                                  .formatted(search.getFileName(), twin.getKey().getFileName()))
                          .line()),
              () -> distinct.put(search, config));
    }
    return List.copyOf(distinct.keySet());
  }
}
