package org.actornas.search.lifecycle;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.FileChanges;
import org.actornas.checkpoint.GitIgnores;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.CorpusFacts;
import org.actornas.runs.RunFacts;
import org.actornas.runs.RunSnapshot;
import org.actornas.runs.SearchBook;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.runs.ShownPhase;
import org.actornas.runs.UnreadableRunException;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.BudgetUse;
import org.actornas.runs.plan.Patience;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.results.HistoryFile;
import org.actornas.search.Version;
import org.actornas.search.Widening;
import org.actornas.search.config.ResolvedConfig;
import org.actornas.search.config.Runs;
import org.actornas.search.config.SearchConfig;
import org.actornas.search.recorder.RunStorage;
import org.actornas.search.text.FailureText;

/**
 * The folder of a new or a resumed run, on one machine or on a cluster.
 *
 * @param id the name of the run
 */
public record RunDirectory(String id, Path path) {

  /** The files of a run whose search has not started. */
  private static final List<RunFile> INITIAL =
      List.of(
          RunFile.CONFIG,
          RunFile.CLUSTER_SEARCH,
          RunFile.CODE,
          RunFile.TEXT,
          RunFile.DATA,
          RunFile.LOGS,
          RunFile.LOCK);

  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss", Locale.ROOT);

  /**
   * The longest path of a run's folder, in bytes. Linux allows 4,095 bytes for the path of a file,
   * and the names inside the folder need fewer than 400 bytes.
   */
  private static final int MOST_BYTES = 3_695;

  private static final List<RunFile> FOLDERS =
      List.of(RunFile.BEST, RunFile.CHECKPOINTS, RunFile.LEADERS, RunFile.LOGS, RunFile.CURVES);

  private static final List<RunFile> FILES =
      List.of(
          RunFile.FACTS,
          RunFile.HISTORY,
          RunFile.EPOCHS,
          RunFile.BEST_ARCHITECTURE,
          RunFile.BEST_SVG);

  /**
   * Creates the folder and its config.conf.
   *
   * @param kind a label such as {@code study}. The default run name consists of the time and this
   *     label
   * @throws SearchFailedException if a run of that name exists, or the folder can't be written
   */
  public static RunDirectory create(ResolvedConfig config, String kind)
      throws SearchFailedException {
    SearchConfig.Run run = config.settings().run();
    try {
      RunDirectory directory =
          run.id().isEmpty() ? unnamed(run.directory(), kind) : named(run.directory(), run.id());
      directory.write(config);
      return directory;
    } catch (IOException e) {
      throw unwritable(run, e);
    }
  }

  /** Throws what {@link #create} would throw, but leaves nothing behind. */
  static void requireCreatable(SearchConfig.Run run) throws SearchFailedException {
    String id =
        run.id().isEmpty()
            ? newName(run.directory(), Clock.systemUTC(), run.strategyInId())
            : run.id();
    Path path = run.directory().resolve(id);
    try {
      requireShort(path);
      Path existing = path.toAbsolutePath();
      while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
        existing = Objects.requireNonNull(existing.getParent()); // the root exists
      }
      if (!Files.isDirectory(existing)) {
        throw new NotDirectoryException(existing.toString());
      } else if (Files.exists(path)) {
        requireEmpty(id, path);
      }
      // Files.isWritable is true for /proc, where nothing can be created
      Files.delete(Files.createTempFile(existing, ".nas-check", null));
    } catch (IOException e) {
      throw unwritable(run, e);
    }
  }

  private static SearchFailedException unwritable(SearchConfig.Run run, IOException e) {
    return new SearchFailedException(
        Reason.CONFIGURATION,
        "the run's folder can't be written in %s: %s. Choose another folder by --out."
            .formatted(run.directory(), FailureText.of(e)),
        e);
  }

  public void write(ResolvedConfig config) throws IOException {
    write(Version.current(), config.settings(), config.runText(), FileChanges.unfenced());
  }

  /**
   * Writes config.conf and waits until it is on disk.
   *
   * @param code the version and commit of the program
   * @param config HOCON that reproduces the run
   */
  void write(String code, SearchConfig settings, String config, FileChanges changes)
      throws IOException {
    String text =
        "# The whole configuration of run %s: nas run --config config.conf repeats it.%n"
                .formatted(id)
            + "# actor-nas %s, seed %d%n%n".formatted(code, settings.run().seed())
            + config;

    String signed = settings.runsUsersCode() ? Signature.ofThisUser().addedTo(text) : text;
    changes.write(RunFile.CONFIG.in(path), signed.getBytes(StandardCharsets.UTF_8));
    changes.forceNames(path.toAbsolutePath().resolveSibling(""));
  }

  /**
   * Finds the folder of an existing run.
   *
   * @throws SearchFailedException if the folder has no run, or if the run belongs to a cluster
   */
  public static RunDirectory existing(Path directory) throws SearchFailedException {
    Path path = directory.toAbsolutePath().normalize();
    var _ = config(path);
    if (SearchBook.isHosted(path)) {
      throw new SearchFailedException(
          Reason.FILES,
          "%s belongs to a search on a cluster; only a core node can continue it. To continue on this machine, resume a copy of the folder"
              .formatted(directory));
    }
    try {
      requireShort(path);
    } catch (IOException e) {
      throw new SearchFailedException(
          Reason.FILES, "%s: %s".formatted(directory, e.getMessage()), e);
    }
    return new RunDirectory(String.valueOf(path.getFileName()), path);
  }

  /** The file with the configuration of an existing run. */
  public static Path config(Path run) throws SearchFailedException {
    Path file = RunFile.CONFIG.in(run);
    if (!Files.isRegularFile(file)) {
      Path name = run.getFileName(); // null for the root
      Path other = name == null ? run : Path.of("runs").resolve(name);
      throw new SearchFailedException(
          Reason.FILES,
          "%s is not the folder of a run: it has no config.conf%s"
              .formatted(
                  run,
                  Files.isRegularFile(RunFile.CONFIG.in(other))
                      ? ". Did you mean %s?".formatted(other)
                      : ""));
    }
    return file;
  }

  /** Reads the run.json of a finished search. */
  public static RunFacts facts(Path run) throws SearchFailedException {
    try {
      return RunFacts.read(run);
    } catch (IOException e) {
      throw new SearchFailedException(Reason.FILES, String.valueOf(e.getMessage()), e);
    }
  }

  /** Whether the folder contains a completed search. */
  public static boolean isComplete(Path run) throws SearchFailedException {
    return RunFacts.exist(run) && facts(run).complete();
  }

  /**
   * Checks that the search can continue.
   *
   * @param epochs the number of epochs that the search should have
   * @param advice ends the message about a complete search
   * @throws SearchFailedException if the search is already complete with at least this many epochs,
   *     or if {@code nas train} has trained its best cell. Also thrown if the run has a file where
   *     a folder belongs, or vice versa
   */
  private void requireUnfinished(int epochs, String advice) throws SearchFailedException {
    requireKind(FOLDERS, Files::isRegularFile, "a file. It should be a folder");
    requireKind(FILES, Files::isDirectory, "a folder. It should be a file");
    if (isComplete(path) && facts(path).epochs() >= epochs) {
      throw new SearchFailedException(
          Reason.COMPLETE,
          "the run in %s is complete. To continue it, add --epochs with more than %d.%s"
              .formatted(path, facts(path).epochs(), advice));
    }
    // the model of the finals is no obstacle, because the resumed search sets it aside
    boolean isOfFinals =
        Files.exists(RunFile.FINALS_RESULT.in(path))
            && Files.notExists(RunFile.TRAINING_CHECKPOINTS.in(path));
    for (Path trained :
        List.of(
            RunFile.TRAINING_RESULT.in(path),
            RunFile.TRAINING_CHECKPOINTS.in(path),
            RunFile.TRAINING.in(path))) {
      if (Files.exists(trained) && !isOfFinals) {
        throw new SearchFailedException(
            Reason.CONFIGURATION,
            "nas train has trained the chosen model of this search: %s. A resumed search may find a better architecture. To resume it, first move best/, training/ and checkpoints/from-scratch/ elsewhere."
                .formatted(trained));
      }
    }
  }

  /** Also checks that a complete search has not reached its budget. */
  void requireResumable(SearchConfig stored, SearchConfig config) throws SearchFailedException {
    if (!config.recipe().searches() && isComplete(path)) {
      throw new SearchFailedException(
          Reason.COMPLETE,
          "the run in %s is complete. To train its model further, use nas train.".formatted(path));
    }
    SearchSettings schedule = config.problem().schedule();
    Budget budget = schedule.budget();
    if (!budget.parts().isEmpty() && isComplete(path)) {
      requireBudget(stored, config, schedule);
    } else if (!budget.parts().isEmpty() && !schedule.usesSharedWeights()) {
      requireBudgetAfterFailures(stored, budget);
    }
    // the epochs may have ended a search that has time left
    boolean isSame = budget.equals(stored.search().budget()) && !budget.replacesEpochs();
    requireUnfinished(isSame ? schedule.epochs() : schedule.mostEpochs(), otherWay(config));
  }

  private String otherWay(SearchConfig config) {
    return Files.exists(RunFile.TRAINING_RESULT.in(path))
        ? config.recipe().wording(true).extension()
        : "";
  }

  private void requireBudget(SearchConfig stored, SearchConfig config, SearchSettings schedule)
      throws SearchFailedException {
    double seconds =
        facts(path).seconds().entrySet().stream()
            .filter(phase -> !phase.getKey().equals(ShownPhase.PREPARING.key()))
            .mapToDouble(Map.Entry::getValue)
            .sum();
    try {
      RunSnapshot run = Runs.at(path).read();
      if (run.finals().filter(finals -> !finals.kept().isEmpty()).isPresent()) {
        // finals that overfit have had no use for the rest of their time
        seconds = Math.max(seconds, (double) stored.search().budget().time().toSeconds());
      }
      Optional<Trial> best =
          run.ranksAllTrials()
              ? run.best()
              : run.history().stream()
                  .filter(
                      one -> one.stage() == Phase.CONTROLLER && one.epoch() == run.epochs().size())
                  .min(run.objectives().bestFirst());
      Patience patience = new Patience(schedule.budget(), run.objectives());
      // with shared weights it ends only the trials, and more time still trains the model longer
      patience.add(schedule.usesSharedWeights() ? List.of() : run.history());
      Optional<Budget.Part> reached =
          schedule
              .reachedAtEnd(
                  BudgetUse.trialsIn(run.history(), config.evaluation().repeats()),
                  Duration.ofMillis(Math.round(1000 * seconds)),
                  best,
                  run.objectives())
              .or(patience::reached);
      if (reached.isEmpty()) {
        return;
      }
      Budget.Part part = reached.get();
      if ((part == Budget.Part.TARGET || part == Budget.Part.PATIENCE)
          && schedule.budget().confirmations() > 0
          && best.filter(Trial::confirms).isEmpty()
          && BudgetUse.trialsIn(run.history(), config.evaluation().repeats())
              < schedule.mostTrials()) {
        return;
      }
      throw new SearchFailedException(
          Reason.COMPLETE,
          part == Budget.Part.TIME && !run.ranksAllTrials()
              ? "the run in %s is complete: its time of %s leaves too little to train a new model. To continue it, add --time with a total of at least %ds.%s"
                  .formatted(
                      path,
                      schedule.budget().text(part),
                      Math.round(2 * seconds) + 1,
                      otherWay(config))
              : "the run in %s is complete: it has reached budget.%s = %s. To continue it, add --%s with a %s."
                  .formatted(
                      path,
                      part.label(),
                      schedule.budget().text(part),
                      part.label(),
                      switch (part) {
                        case TARGET -> "better value";
                        case PATIENCE -> "larger number";
                        case EVALUATIONS, TIME -> "larger total";
                      }));
    } catch (UnreadableRunException e) {
      throw new SearchFailedException(Reason.FILES, String.valueOf(e.getMessage()), e);
    }
  }

  /** The checkpoint decides, because a resume repeats the trials that have failed after it. */
  private void requireBudgetAfterFailures(SearchConfig stored, Budget budget)
      throws SearchFailedException {
    Path file = RunFile.HISTORY.in(path);
    if (!Files.isRegularFile(file)) {
      return;
    }
    Objectives objectives = stored.problem().objectives();
    List<Budget.Part> spent = new ArrayList<>();
    try {

      List<Trial> history = HistoryFile.read(file, stored.space()).lines();
      if (history.stream().anyMatch(objectives::succeeded)) {
        return;
      }
      RunStorage.inspect(
          path,
          stored
              .searchOf(CorpusFacts.read(path).map(CorpusFacts::hash).orElse(""))
              .changing(Widening.KEY),
          (settings, saved) ->
              saved
                  .search()
                  .spentOnFailures(budget, history, stored.evaluation().repeats(), objectives)
                  .ifPresent(spent::add));
    } catch (IOException e) {
      return; // opening the run repairs its files, or says what is wrong with them
    }
    if (!spent.isEmpty()) {
      Budget.Part part = spent.get(0);
      throw new SearchFailedException(
          Reason.SEARCH,
          "the run in %s has reached budget.%s = %s, and the program failed for every architecture. Correct the program, and add --%s with a larger total."
              .formatted(path, part.label(), budget.text(part), part.label()));
    }
  }

  private void requireKind(List<RunFile> names, Predicate<Path> isWrong, String problem)
      throws SearchFailedException {
    for (RunFile name : names) {
      if (isWrong.test(name.in(path))) {
        throw new SearchFailedException(Reason.FILES, "%s is %s".formatted(name.in(path), problem));
      }
    }
  }

  /** Deletes the folder if its search has not started. */
  public void discard() {
    try {
      List<Path> files = new ArrayList<>(Disk.list(path));
      files.remove(path.resolve(".gitignore"));
      if (INITIAL.stream().map(file -> file.in(path)).toList().containsAll(files)) {
        Disk.deleteAll(path);
      }
    } catch (IOException e) {
      // the folder stays; the caller reports why the search did not start
    }
  }

  /**
   * Creates a run's folder, or reuses an existing empty one.
   *
   * @param runs the folder of all runs
   * @throws SearchFailedException if a run of that name exists
   */
  static RunDirectory named(Path runs, String id) throws IOException, SearchFailedException {
    Path path = runs.resolve(id);
    requireShort(path);
    Files.createDirectories(path);
    requireEmpty(id, path);
    return hiddenFromGit(runs, id);
  }

  /** A folder of another name than runs/ may have other files of the user's. */
  private static RunDirectory hiddenFromGit(Path runs, String id) throws IOException {
    GitIgnores.hide(runs.endsWith("runs") ? runs : runs.resolve(id));
    return new RunDirectory(id, runs.resolve(id));
  }

  private static void requireEmpty(String id, Path path) throws IOException, SearchFailedException {
    if (!Disk.list(path).isEmpty()) {
      throw new SearchFailedException(
          Reason.CONFIGURATION,
          "a run named '%s' exists: %s. Choose another name, or delete that run with nas rm. If it is unfinished, nas resume continues it."
              .formatted(id, path));
    }
  }

  private static RunDirectory unnamed(Path runs, String kind) throws IOException {
    while (true) {
      String id = newName(runs, Clock.system(ZoneId.systemDefault()), kind);
      requireShort(runs.resolve(id));
      Files.createDirectories(runs);
      try {
        Files.createDirectory(runs.resolve(id));
        return hiddenFromGit(runs, id);
      } catch (FileAlreadyExistsException taken) {
        // another process created the folder first
      }
    }
  }

  /** Builds a run name from the date, time and kind. Appends a number if the name is taken. */
  public static String newName(Path runs, Clock clock, String kind) {
    String name = TIME.format(LocalDateTime.now(clock)) + "-" + kind;
    String free = name;
    for (int number = 2; Files.exists(runs.resolve(free), LinkOption.NOFOLLOW_LINKS); number++) {
      free = name + "-" + number;
    }
    return free;
  }

  /** Checks that the path of a run's folder is short enough for the files inside it. */
  private static void requireShort(Path folder) throws IOException {
    int length = folder.toAbsolutePath().toString().getBytes(StandardCharsets.UTF_8).length;
    if (length > MOST_BYTES) {
      throw new IOException(
          "its path has %,d bytes, but at most %,d are possible".formatted(length, MOST_BYTES));
    }
  }
}
