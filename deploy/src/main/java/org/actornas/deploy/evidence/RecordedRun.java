package org.actornas.deploy.evidence;

import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.analysis.evidence.TrainedBest;
import org.actornas.checkpoint.RunFile;
import org.actornas.controller.recorder.EpochsFile;
import org.actornas.controller.recorder.GrowingLines;
import org.actornas.controller.recorder.HistoryFile;
import org.actornas.controller.recorder.RunStorage;
import org.actornas.controller.search.EvaluatedArchitecture;
import org.actornas.controller.search.Phase;
import org.actornas.deploy.config.ConfigSources;
import org.actornas.deploy.config.InvalidConfigException;
import org.actornas.deploy.config.SearchConfig;
import org.actornas.deploy.run.CorpusFacts;
import org.actornas.deploy.run.RunFacts;
import org.actornas.protocol.architecture.SearchSpace;
import org.jspecify.annotations.Nullable;

/** A run on disk, which can be read while its search is running. Thread-safe. */
public final class RecordedRun {

  private final String name;
  private final Path folder;
  private @Nullable SearchConfig config;
  private FileTime configWritten = FileTime.fromMillis(0);

  /**
   * A cache of the rows read from history.jsonl. The reference is soft because there can be many
   * thousands of rows.
   */
  private SoftReference<GrowingLines<EvaluatedArchitecture>> history = new SoftReference<>(null);

  RecordedRun(String name, Path folder) {
    this.name = name;
    this.folder = folder;
  }

  /** Returns the run in a folder, named after that folder. */
  public static RecordedRun in(Path folder) {
    return new RecordedRun(String.valueOf(folder.getFileName()), folder);
  }

  /** Whether {@code nas train --architecture} made the folder, so that it has no search. */
  public static boolean isTraining(Path folder) {
    return Files.exists(RunFile.BEST_ARCHITECTURE.in(folder))
        && Stream.of(RunFile.HISTORY, RunFile.EPOCHS, RunFile.FACTS)
            .map(file -> file.in(folder))
            .noneMatch(Files::exists);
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

  /**
   * Reads the files of the run. Rows of history.jsonl that were read before are not read again.
   *
   * @throws UnreadableRunException if a file is missing or damaged
   */
  public synchronized RunRecord read() throws UnreadableRunException {
    return reading(
        () -> {
          RunState state = state(); // first, so that a finished run has all its lines
          List<EvaluatedArchitecture> evaluated = history();
          return record(state, epochs(), evaluated);
        });
  }

  /**
   * Reads only as much as a list of runs shows. In a search for cells, it skips the controller
   * steps of the finished epochs, so the length of the search costs no time.
   *
   * @throws UnreadableRunException if a file that it needs is missing or damaged
   */
  public synchronized RunOutline outline(Instant now) throws UnreadableRunException {
    return reading(
        () -> {
          RunState state = state();
          List<EpochsFile.Epoch> epochs = epochs();
          if (state == RunState.FINISHED && RunFacts.exist(folder)) {
            return RunOutline.finished(
                RunFacts.read(folder), epochs, ranked(epochs.size()), changed());
          }
          boolean isByProgram = config().evaluation().isByProgram();
          return RunOutline.of(
              record(state, epochs, isByProgram ? history() : ranked(epochs.size())), now);
        });
  }

  private List<EpochsFile.Epoch> epochs() throws IOException {
    return EpochsFile.read(RunFile.EPOCHS.in(folder)).lines();
  }

  /** The end of the history: all lines of a program, or the cells after the finished epochs. */
  private List<EvaluatedArchitecture> ranked(int epochs) throws IOException {
    return HistoryFile.end(
        RunFile.HISTORY.in(folder),
        line ->
            line.report().isPresent() || line.stage() != Phase.CONTROLLER || line.epoch() > epochs);
  }

  private RunRecord record(
      RunState state, List<EpochsFile.Epoch> epochs, List<EvaluatedArchitecture> evaluated)
      throws IOException, InvalidConfigException {
    boolean hasFailed =
        config().evaluation().isByProgram()
            && !evaluated.isEmpty()
            && evaluated.stream().noneMatch(EvaluatedArchitecture::succeeded);
    return new RunRecord(
        state == RunState.UNFINISHED && hasFailed ? RunState.FAILED : state,
        config(),
        corpus(),
        epochs,
        evaluated,
        time(RunFile.EPOCHS).toInstant(),
        changed());
  }

  @FunctionalInterface
  private interface Reading<T> {
    T read() throws IOException, InvalidConfigException;
  }

  private <T> T reading(Reading<T> reading) throws UnreadableRunException {
    try {
      RunStorage.requireOnlyFiles(folder); // an untrusted folder may contain links
      return reading.read();
    } catch (NoSuchFileException e) {
      throw new UnreadableRunException(folder, e.getMessage() + " is missing", e);
    } catch (IOException | InvalidConfigException e) {
      throw new UnreadableRunException(folder, String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * The perplexities of the best cell after training from scratch; empty if it has not been
   * trained.
   */
  public Optional<TrainedBest> trained() throws UnreadableRunException {
    try {
      return TrainedResult.read(folder);
    } catch (IOException e) {
      throw new UnreadableRunException(folder, String.valueOf(e.getMessage()), e);
    }
  }

  /**
   * The facts about the run's corpus. Earlier versions of the program wrote them only to run.json.
   */
  private Optional<CorpusFacts> corpus() throws IOException {
    Optional<CorpusFacts> own = CorpusFacts.read(folder);
    return own.isEmpty() && RunFacts.exist(folder) ? RunFacts.read(folder).corpus() : own;
  }

  /** When the search wrote its last result. */
  public Instant changed() {
    return Stream.of(
            RunFile.HISTORY,
            RunFile.EPOCHS,
            RunFile.FACTS,
            RunFile.CLUSTER_SEARCH,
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

  private SearchConfig config() throws InvalidConfigException {
    FileTime written = time(RunFile.CONFIG);
    if (config == null || !written.equals(configWritten)) {
      config = new ConfigSources().run(RunFile.CONFIG.in(folder)).resolve().settings();
      configWritten = written;
    }
    return config;
  }

  private List<EvaluatedArchitecture> history() throws IOException, InvalidConfigException {
    SearchSpace space = config().space();
    GrowingLines<EvaluatedArchitecture> lines =
        Optional.ofNullable(history.get())
            .orElseGet(() -> HistoryFile.growing(RunFile.HISTORY.in(folder), space));
    history = new SoftReference<>(lines);
    return lines.read();
  }
}
