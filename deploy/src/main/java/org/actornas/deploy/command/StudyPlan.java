package org.actornas.deploy.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.actornas.deploy.study.SearchFolders;
import org.actornas.deploy.study.SearchPlanner;
import org.actornas.deploy.study.StudyLists;
import org.actornas.deploy.study.StudyRecord;
import org.actornas.deploy.study.StudyRun;
import org.actornas.deploy.study.StudyRun.Method;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.plan.StrategyName;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.config.StudySettings;
import org.actornas.search.lifecycle.RunDirectory;
import org.actornas.search.problem.OwnStrategy;
import org.actornas.search.problem.StartFolder;
import org.actornas.text.corpus.Corpus;

/**
 * The searches of one {@code nas study} command. A list that the command names replaces the study's
 * own for this command. A command that names none continues all searches of the study.
 *
 * @param record the study's record, with the searches of this command
 * @param searches the searches of this command, by the names of their folders
 */
record StudyPlan(StudyRecord record, Map<String, StudyRun> searches, SearchPlanner planner) {

  /**
   * Plans and checks all searches, so that a wrong value is found before the first one runs.
   *
   * @param given the sources of this command alone
   * @param folder the folder of the study, if it exists
   */
  static StudyPlan of(
      StudyOptions options,
      ConfigSources given,
      ResolvedConfig config,
      Optional<Path> folder,
      Consumer<String> notes)
      throws CommandException, InvalidConfigException, SearchFailedException, IOException {
    StudyRecord earlier = StudyRecord.NONE;
    StudyLists named;
    if (folder.isEmpty()) {
      named = options.lists(config.settings().study());
    } else {
      Path study = folder.get();
      Optional<StudyRecord> stored = StudyRecord.read(study);
      earlier = stored.isPresent() ? stored.get() : SearchFolders.recordOf(study, notes);
      named = options.furtherLists(config, study);
      if (stored.isEmpty() && !StudyResults.existIn(study)) {
        named =
            named
                .or(options.furtherLists(config.settings().study()))
                .or(interrupted(earlier.lists(), config.settings()));
      }
    }
    // further seeds of a variant must get the settings that its earlier searches had
    if (earlier.sources().isEmpty() && !earlier.lists().varies()) {
      earlier = earlier.withSources(StudySettings.storable(given, config));
    }
    StudyLists lists = named.or(earlier.lists()).or(usual(config.settings()));
    options.check(earlier.lists().plus(lists), config.settings());
    SearchPlanner planner =
        new SearchPlanner(new StudySettings(config, earlier.sources()), options.sourceOfVariants());
    Map<String, StudyRun> searches =
        named.equals(StudyLists.NONE) && !earlier.searches().isEmpty()
            ? earlier.searches()
            : planner.place(lists.runs(), earlier.searches());
    for (StudyRun run : searches.values()) {
      StudyOptions.idleKeys(run, planner.variant(run)).forEach(notes);
    }
    if (earlier.sources().isEmpty()
        && searches.values().stream().anyMatch(run -> !run.variant().isEmpty())) {
      notes.accept(
          Diagnostic.warning(
                  "study-unrecorded",
                  "this study has no record of its first options, so a varied key changes no other key."
                      + " For example, from-scratch.hidden-size does not follow model.hidden-size, as it does in a new study")
              .line());
    }
    return new StudyPlan(earlier.plus(lists, searches), searches, planner);
  }

  private static StudyLists usual(SearchConfig settings) {
    List<StrategyName> usual =
        new ArrayList<>(List.of(StrategyName.RANDOM, StrategyName.ENAS, StrategyName.ENAS_MEMORY));
    // a stored study has recorded its own default, and gets no further searches
    if (settings.hasCommand() && settings.run().strategy() == StrategyName.PREDICTOR) {
      usual.add(1, StrategyName.PREDICTOR);
    }
    return StudyLists.once(usual.stream().map(Method::new).toList(), settings.run().seed());
  }

  /** A study without a record may have stopped before each usual strategy had a folder. */
  private static StudyLists interrupted(StudyLists found, SearchConfig settings) {
    List<Method> usual = usual(settings).strategies();
    return found.seeds().size() <= 1 && usual.containsAll(found.strategies())
        ? new StudyLists(usual, found.variants(), found.seeds())
        : found;
  }

  /**
   * Checks that the user's own strategies with unfinished searches can be created, and returns
   * their fingerprints.
   *
   * @param start the folder that has the user's files
   */
  Map<Method, String> requireStrategies(Path start, Optional<Path> study)
      throws InvalidConfigException, SearchFailedException, CommandException, IOException {
    Map<Method, String> code = new LinkedHashMap<>();

    Set<Method> seen = new HashSet<>();
    Set<Method> open =
        new HashSet<>(); // loading runs the user's code, which a mere report must not do
    for (Map.Entry<String, StudyRun> search : searches.entrySet()) {
      if (study.isEmpty() || !RunDirectory.isComplete(study.get().resolve(search.getKey()))) {
        open.add(search.getValue().method());
      }
    }
    for (StudyRun run : searches.values()) {
      if (seen.add(run.method())) {
        SearchConfig settings =
            planner.variant(run).with("nas." + StartFolder.KEY, start.toString()).settings();
        if (open.contains(run.method())) {
          if (study.isPresent()) {
            CopiedRun.ofThisUser().requireConsent(study.get(), settings, _ -> false);
          }
          OwnStrategy.require(settings);
        }
        OwnStrategy.fingerprint(settings).ifPresent(hash -> code.put(run.method(), hash));
      }
    }
    return code;
  }

  /** Checks that the finished searches have read this text, unless their variant has another. */
  void requireText(Path study, SearchConfig shared, Corpus text)
      throws InvalidConfigException, SearchFailedException {
    List<String> keys = List.of("nas.corpus");
    for (Map.Entry<String, StudyRun> search : record.searches().entrySet()) {
      Path folder = study.resolve(search.getKey());
      if (RunDirectory.isComplete(folder)
          && planner
              .variant(search.getValue())
              .settings()
              .settings(keys)
              .equals(shared.settings(keys))) {
        CorpusChecks.requireSame(
            folder, text, "Put the old text back, or choose another --run-id.");
      }
    }
  }
}
