package org.actornas.runs;

import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.ResultTable;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.results.EpochsFile;
import org.actornas.runs.results.GrowingLines;
import org.actornas.runs.results.HistoryFile;
import org.actornas.runs.results.RecordedLines;
import org.actornas.runs.results.RunAnswer;
import org.jspecify.annotations.Nullable;

/**
 * The reader of a run's folder. It works while the search is running, and reads only what its
 * caller asks for. Thread-safe.
 */
public final class Run {

  private final String name;
  private final Path folder;
  private final Plan.Reader plans;
  private @Nullable Plan plan;
  private FileTime planWritten = FileTime.fromMillis(0);

  /**
   * A cache of the rows read from history.jsonl. The reference is soft because there can be many
   * thousands of rows.
   */
  private SoftReference<GrowingLines<Trial>> history = new SoftReference<>(null);

  /** The latest snapshot. A page sends several requests at once, and ranking is slow. */
  private SoftReference<RunSnapshot> latest = new SoftReference<>(null);

  Run(String name, Path folder, Plan.Reader plans) {
    this.name = name;
    this.folder = folder;
    this.plans = plans;
  }

  /** The run in a folder, named after that folder. */
  public Run(Path folder, Plan.Reader plans) {
    this(String.valueOf(folder.getFileName()), folder, plans);
  }

  /** Whether {@code nas train --architecture} made the folder, so that it has no search. */
  public static boolean isTraining(Path folder) {
    return Files.exists(RunFile.BEST_ARCHITECTURE.in(folder))
        && Stream.of(RunFile.HISTORY, RunFile.EPOCHS, RunFile.FACTS, RunFile.CLUSTER_SEARCH)
            .map(file -> file.in(folder))
            .noneMatch(Files::exists);
  }

  /** Whether the folder belongs to a search that was submitted to a cluster. */
  public static boolean isSubmitted(Path folder) {
    return Files.isRegularFile(RunFile.CLUSTER_SEARCH.in(folder), LinkOption.NOFOLLOW_LINKS);
  }

  /** Who has submitted the search to a cluster; empty if that is unknown. */
  public String submitter() {
    try {
      return SearchBook.search(folder).map(HostedSearch::submitter).orElse("");
    } catch (IOException e) {
      return ""; // reading the run reports the cause
    }
  }

  public RunState state() throws IOException {
    return RunState.of(folder);
  }

  /** The path of the run within the folder of runs, such as {@code study/enas-1}. */
  public String name() {
    return name;
  }

  public Path folder() {
    return folder;
  }

  /** Reads the problem's own tables. */
  public List<ResultTable> leadingTables() throws UnreadableRunException {
    try {
      return plan().problem().presentation().leadingTables(folder);
    } catch (IOException e) {
      throw new UnreadableRunException(folder, String.valueOf(e.getMessage()), e);
    }
  }

  /** Reads the {@link Presentation#answer}. */
  public Optional<RunAnswer> answer() throws UnreadableRunException {
    try {
      return plan().problem().presentation().answer(folder);
    } catch (IOException e) {
      throw new UnreadableRunException(folder, String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * Reads the files of the run. Rows of history.jsonl that were read before are not read again.
   *
   * @throws UnreadableRunException if a file is missing or damaged
   */
  public synchronized RunSnapshot read() throws UnreadableRunException {
    return reading(
        () -> {
          RunState state = state(); // first, so that a finished run has all its lines
          List<Trial> trials = history(warning -> {});
          return snapshot(state, epochs(warning -> {}), trials).with(FinalsResult.read(folder));
        });
  }

  /**
   * Reads only as much as a list of runs shows. With shared weights, it skips the controller steps,
   * so the length of the search costs no time.
   *
   * @throws UnreadableRunException if a file that it needs is missing or damaged
   */
  public synchronized RunOutline outline() throws UnreadableRunException {
    return reading(
        () -> {
          RunState state = state();
          List<EpochsFile.Epoch> epochs = epochs(warning -> {});
          if (state == RunState.FINISHED && RunFacts.exist(folder)) {
            RunFacts facts = RunFacts.read(folder);
            Objectives objectives =
                facts.objectives().isPresent()
                    ? facts.objectives().get()
                    : plans.objectives(RunFile.CONFIG.in(folder));
            return RunOutline.finished(facts, objectives, epochs, results(objectives));
          }
          Objectives objectives = plan().problem().objectives();
          // a history that counts as a whole is cached, and only its new lines are read
          boolean isWhole = objectives.comparesAllTrials();
          List<Trial> trials = isWhole ? history(warning -> {}) : results(objectives);
          return RunOutline.of(snapshot(state, epochs, trials), progress(state));
        });
  }

  /** How far the search is; empty unless it runs. */
  public Optional<RunProgress> progress(RunState state) {
    return state == RunState.RUNNING ? RunProgress.read(folder) : Optional.empty();
  }

  /** The time of all phases so far; empty if the run has not recorded it. */
  public OptionalDouble seconds() {
    try {
      return RunFacts.exist(folder)
          ? OptionalDouble.of(
              RunFacts.read(folder).seconds().values().stream()
                  .mapToDouble(Double::doubleValue)
                  .sum())
          : RunProgress.read(folder).stream().mapToDouble(RunProgress::seconds).findAny();
    } catch (IOException e) {
      return OptionalDouble.empty(); // a resume has just deleted the file
    }
  }

  /** When the search last wrote its progress. */
  public Instant progressed() {
    return time(RunFile.PROGRESS).toInstant();
  }

  /** Computes something from the files of a finished search. */
  @FunctionalInterface
  public interface OfFinished<T> {
    T of(RunFacts facts) throws IOException, UnreadableRunException;
  }

  /**
   * Checks that the search has finished, and passes its facts to a function.
   *
   * @throws UnreadableRunException if the run did not finish, or a file is missing or damaged
   */
  public <T> T finished(OfFinished<T> function) throws UnreadableRunException {
    if (!Files.isDirectory(folder)) {
      throw new UnreadableRunException(folder, "the folder does not exist");
    }
    if (!RunFacts.exist(folder)) {
      throw new UnreadableRunException(
          folder,
          "it has no run.json. Either it is not the folder of a run, or the run has not ended");
    }
    try {
      return reading(
          () -> {
            RunFacts facts = RunFacts.read(folder);
            if (!facts.complete()) {
              throw new UnreadableRunException(
                  folder,
                  "the run was stopped after %d epochs. nas resume completes it"
                      .formatted(facts.epochs()));
            }
            return function.of(facts);
          });
    } catch (IllegalArgumentException e) {
      // the policy or the trials do not match the configuration
      throw new UnreadableRunException(
          folder, "its files are of different runs: " + e.getMessage(), e);
    }
  }

  /** What the run was asked to do. */
  public synchronized Plan plan() throws IOException {
    FileTime written = time(RunFile.CONFIG);
    if (plan == null || !written.equals(planWritten)) {
      plan = plans.read(RunFile.CONFIG.in(folder));
      planWritten = written;
      history.clear(); // its reader checks lines against a space that a resume may have widened
    }
    return plan;
  }

  /** The finished epochs. An incomplete last row is left out, with a warning. */
  public List<EpochsFile.Epoch> epochs(Consumer<String> warnings) throws IOException {
    Path file = RunFile.EPOCHS.in(folder);
    if (isUnwritten(file)) {
      return List.of();
    }
    RecordedLines<EpochsFile.Epoch> epochs = EpochsFile.read(file);
    if (epochs.torn()) {
      warnings.accept(file + ": the last row is incomplete and was left out");
    }
    return epochs.lines();
  }

  private List<Trial> results(Objectives objectives) throws IOException {
    Path file = RunFile.HISTORY.in(folder);
    return isUnwritten(file) ? List.of() : HistoryFile.end(file, objectives::isResult);
  }

  /** Whether a file is missing only because the cluster has not started the search. */
  private boolean isUnwritten(Path file) {
    return Files.notExists(file) && isSubmitted(folder) && !RunFile.hasCheckpoints(folder);
  }

  private RunSnapshot snapshot(RunState state, List<EpochsFile.Epoch> epochs, List<Trial> trials)
      throws IOException {
    boolean hasFailed =
        !trials.isEmpty() && trials.stream().allMatch(trial -> trial.result().hasFailed());
    RunState shown = state == RunState.UNFINISHED && hasFailed ? RunState.FAILED : state;
    Plan asked = plan();

    RunSnapshot known = latest.get();
    if (known != null
        && known.plan().equals(asked)
        && known.epochs().size() == epochs.size()
        && known.history().equals(trials)) {
      return new RunSnapshot(shown, asked, corpus(), epochs, trials, known.decided())
          .withLeader(folder);
    }
    RunSnapshot ranked = RunSnapshot.of(shown, asked, corpus(), epochs, trials);
    latest = new SoftReference<>(ranked);
    return ranked.withLeader(folder);
  }

  @FunctionalInterface
  private interface Reading<T> {
    T read() throws IOException, UnreadableRunException;
  }

  private <T> T reading(Reading<T> reading) throws UnreadableRunException {
    try {
      RunFile.requireOnlyFiles(folder); // an untrusted folder may contain links
      return reading.read();
    } catch (NoSuchFileException e) {
      throw new UnreadableRunException(folder, e.getMessage() + " is missing", e);
    } catch (IOException e) {
      throw new UnreadableRunException(folder, String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * The facts about the run's corpus. Earlier versions of the program wrote them only to run.json.
   */
  public Optional<CorpusFacts> corpus() throws IOException {
    Optional<CorpusFacts> own = CorpusFacts.read(folder);
    return own.isEmpty() && RunFacts.exist(folder) ? RunFacts.read(folder).corpus() : own;
  }

  /** When the search wrote its last result. */
  public Instant changed() {
    return Stream.of(
            RunFile.HISTORY,
            RunFile.EPOCHS,
            RunFile.CLUSTER_SEARCH,
            RunFile.TRAINING_CHECKPOINTS,
            isTraining(folder) ? RunFile.CONFIG : RunFile.FACTS,
            RunFile.TRAINING_RESULT)
        .map(this::time)
        .max(FileTime::compareTo)
        .orElseThrow()
        .toInstant();
  }

  private FileTime time(RunFile file) {
    try {
      return Files.getLastModifiedTime(file.in(folder));
    } catch (IOException e) {
      return FileTime.fromMillis(0); // not written yet, or deleted in the meantime
    }
  }

  /** All evaluated architectures. An incomplete last line is left out, with a warning. */
  public synchronized List<Trial> history(Consumer<String> warnings) throws IOException {
    SearchSpace space = plan().problem().space();
    Path file = RunFile.HISTORY.in(folder);
    if (isUnwritten(file)) {
      return List.of();
    }
    GrowingLines<Trial> lines =
        Optional.ofNullable(history.get()).orElseGet(() -> HistoryFile.growing(file, space));
    history = new SoftReference<>(lines);
    List<Trial> evaluated = lines.read();
    if (lines.isTorn()) {
      warnings.accept(file + ": the last line is incomplete and was left out");
    }
    return evaluated;
  }
}
