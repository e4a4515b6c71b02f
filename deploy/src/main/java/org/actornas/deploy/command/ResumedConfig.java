package org.actornas.deploy.command;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.actornas.controller.search.Finals;
import org.actornas.runs.SearchFailedException;
import org.actornas.search.RunDirectory;
import org.actornas.search.StartFolder;
import org.actornas.search.Widening;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.InvalidConfigException;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.SearchConfig;

/**
 * The configuration of a run that is resumed: its own, with the changes of the command line and the
 * new places of files that have moved.
 *
 * @param isChanged whether the run's config.conf must be written again
 * @param notes a line for the user about each folder that is not the expected one
 */
record ResumedConfig(ResolvedConfig resolved, boolean isChanged, List<String> notes) {
  /** The keys that matter only when a search is created. */
  private static final Set<String> OF_A_NEW_RUN =
      Set.of("nas.run.directory", "nas.run.id", "nas.run.warm-start");

  /**
   * Reads the configuration.
   *
   * @throws CommandException if an option changes a setting that determines the results
   * @throws SearchFailedException if the script of the program is missing
   */
  static ResumedConfig read(Path run, ConfigOptions options)
      throws InvalidConfigException, CommandException, SearchFailedException {
    Path file = RunDirectory.config(run);
    ResolvedConfig own = new ConfigSources().run(file).resolve();
    SearchConfig stored = own.settings();
    ConfigSources sources = options.resuming(file);
    ResolvedConfig wanted = sources.resolve();
    SearchConfig settings = wanted.settings();
    requireSameSearch(own, wanted, file);

    List<String> notes = new ArrayList<>();
    StartFolder start = new StartFolder(settings);
    boolean isMoved = false;
    if (settings.hasCommand()) {
      Path folder = start.given(wanted).orElseGet(() -> start.ofResumed(run));
      start.requireScript(
          folder,
          run,
          "Resume the search in the folder that has the file, or add --set %s=FOLDER."
              .formatted(StartFolder.KEY));
      StartFolder.set(sources, folder);
      Path recorded = stored.evaluation().program().folders().start();
      isMoved = !recorded.toString().isEmpty() && !folder.equals(recorded);
      if (isMoved || !folder.equals(Path.of("").toAbsolutePath())) {
        notes.add("note: the paths in evaluation.command refer to " + folder);
      }
    }
    List<String> paths = new ArrayList<>();
    if (settings.text().isPresent()
        && !settings.corpus().isGlosses()
        && settings.corpus().path().equals(stored.corpus().path())) {
      paths.add("corpus.path");
    }
    paths.add("run.warm-start");
    for (String key : paths) {
      Optional<Path> moved = start.moved(Path.of(wanted.merged().getString("nas." + key)), run);
      if (moved.isPresent()) {
        sources.option("this machine", key, moved.get().toString());
        notes.add("note: %s has moved to %s".formatted(key, moved.get()));
        isMoved = true;
      }
    }
    return new ResumedConfig(
        CorpusChecks.resolve(sources),
        isMoved || !settings.values().equals(stored.values()),
        notes);
  }

  private static void requireSameSearch(ResolvedConfig stored, ResolvedConfig now, Path file)
      throws CommandException {
    Set<String> fixed = new TreeSet<>(stored.settings().searchOf("").settings().keySet());
    fixed.addAll(OF_A_NEW_RUN);
    if (!Objects.equals(
        stored.settings().values().get(Widening.KEY), now.settings().values().get(Widening.KEY))) {
      fixed.remove(Widening.KEY); // more than digits has changed, so Widening decides
    }
    fixed.removeIf(key -> key.startsWith(Finals.SETTING) || stored.agreesWith(now, key));
    if (!fixed.isEmpty()) {
      throw rejected(String.join(", ", fixed) + " cannot change", file);
    }
  }

  /** Returns the error for an option that a resumed run does not take. */
  static CommandException rejected(String problem, Path file) {
    return new CommandException(
        ExitCode.USAGE,
        ("%s when a search is resumed. For that, start a new search with nas run. To resume this one,"
                + " keep the settings in %s. You may change those that affect no existing result,"
                + " such as --epochs, --workers or evaluation.timeout.")
            .formatted(problem, file));
  }
}
