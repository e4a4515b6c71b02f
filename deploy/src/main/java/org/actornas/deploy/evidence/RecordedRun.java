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
import org.actornas.controller.recorder.EpochsFile;
import org.actornas.controller.recorder.GrowingLines;
import org.actornas.controller.recorder.HistoryFile;
import org.actornas.controller.recorder.RunStorage;
import org.actornas.controller.search.EvaluatedArchitecture;
import org.actornas.deploy.config.ConfigSources;
import org.actornas.deploy.config.InvalidConfigException;
import org.actornas.deploy.config.SearchConfig;
import org.actornas.deploy.run.CorpusFacts;
import org.actornas.deploy.run.RunDirectory;
import org.actornas.deploy.run.RunFacts;
import org.actornas.protocol.architecture.SearchSpace;
import org.jspecify.annotations.Nullable;

/** A run on disk, which can be read while its search is running. Thread-safe. */
public final class RecordedRun {
  static final String HISTORY = "history.jsonl";
  private static final String EPOCHS = "epochs.csv";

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
    try {
      RunStorage.requireOnlyFiles(folder); // an untrusted folder may contain links
      RunState state = RunState.of(folder);
      List<EvaluatedArchitecture> evaluated = history(config().space());
      boolean hasFailed =
          config().evaluation().isByProgram()
              && !evaluated.isEmpty()
              && evaluated.stream().noneMatch(EvaluatedArchitecture::succeeded);
      return new RunRecord(
          state == RunState.UNFINISHED && hasFailed ? RunState.FAILED : state,
          config(),
          corpus(),
          EpochsFile.read(folder.resolve(EPOCHS)).lines(),
          evaluated,
          time(EPOCHS).toInstant(),
          changed());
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
    return Stream.of(HISTORY, EPOCHS, "run.json", "search.json", "best/result.json")
        .map(this::time)
        .max(FileTime::compareTo)
        .orElseThrow()
        .toInstant();
  }

  private FileTime time(String file) {
    try {
      return Files.getLastModifiedTime(folder.resolve(file));
    } catch (IOException e) {
      return FileTime.fromMillis(0); // not written yet, or deleted in the meantime
    }
  }

  private SearchConfig config() throws InvalidConfigException {
    FileTime written = time(RunDirectory.CONFIG);
    if (config == null || !written.equals(configWritten)) {
      config = new ConfigSources().run(folder.resolve(RunDirectory.CONFIG)).resolve().settings();
      configWritten = written;
    }
    return config;
  }

  private List<EvaluatedArchitecture> history(SearchSpace space) throws IOException {
    GrowingLines<EvaluatedArchitecture> lines =
        Optional.ofNullable(history.get())
            .orElseGet(() -> HistoryFile.growing(folder.resolve(HISTORY), space));
    history = new SoftReference<>(lines);
    return lines.read();
  }
}
