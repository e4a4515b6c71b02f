package org.actornas.search.recorder;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.Extent;
import org.actornas.checkpoint.FileChanges;
import org.actornas.checkpoint.GrowingFile;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.json.JsonText;
import org.actornas.runs.results.EpochSummary;
import org.actornas.runs.results.EpochsFile;
import org.actornas.runs.results.HistoryFile;
import org.actornas.runs.results.TrainingPoint;

/**
 * The record of a run: {@code history.jsonl}, {@code epochs.csv}, {@code training.jsonl} and
 * TensorBoard's files, which grow while the search runs. If the disk fails, the new bytes stay in
 * memory until {@link #force} succeeds.
 *
 * <p>A new leader replaces each file by a copy of the part that the last checkpoint covers. A
 * former leader may still have the old files open, but it cannot write to the copies.
 */
public final class RunFiles implements AutoCloseable {
  public static final String HISTORY = RunFile.HISTORY.toString();
  public static final String EPOCHS = RunFile.EPOCHS.toString();
  static final String TRAINING = RunFile.TRAINING_CURVE.toString();
  public static final String CURVES = RunFile.CURVES.toString();

  private static final List<String> LINES = List.of(HISTORY, EPOCHS, TRAINING);

  private final SearchSpace space;
  private final Objectives objectives;
  private final InstantSource clock;
  private final Curves curves;

  /** All open files, keyed by path relative to the run's folder. */
  private final Map<String, GrowingFile> growing;

  /**
   * The TensorBoard files that earlier processes of this run wrote, keyed by relative path. Each
   * value is the part that the last checkpoint covers.
   */
  private final Map<String, Extent> earlier;

  private RunFiles(
      SearchSpace space,
      Objectives objectives,
      InstantSource clock,
      Map<String, GrowingFile> growing,
      Curves curves,
      Map<String, Extent> earlier) {
    this.space = space;
    this.objectives = objectives;
    this.clock = clock;
    this.curves = curves;
    this.growing = growing;
    this.earlier = earlier;
  }

  /**
   * Checks that each file begins with the bytes that it had at a checkpoint. A file of curves may
   * be missing.
   *
   * @throws DamagedFileException if a file begins with other bytes, or if it is not part of a run's
   *     record
   */
  static void require(Path run, Map<String, Extent> saved) throws IOException {
    for (Map.Entry<String, Extent> file : saved.entrySet()) {
      Path path = run.resolve(file.getKey());
      boolean isCurve =
          run.resolve(CURVES).equals(path.getParent()) && EventFile.isOne(path.getFileName());
      if (!isCurve && !LINES.contains(file.getKey())) {
        throw new DamagedFileException(
            path, "a checkpoint names it, but it is not part of a run's record");
      }
      if (!(isCurve || file.getKey().equals(TRAINING)) || Files.exists(path)) {
        file.getValue().require(path);
      }
    }
  }

  /**
   * Opens the files.
   *
   * @param run the run's folder, which must exist
   * @param host the name of this machine
   * @param changes the object that performs the file operations in the run's folder
   * @param settings the settings that TensorBoard shows, by key
   * @param drawing a function that draws a cell for TensorBoard, where supported
   * @param kept the part of each file that the last checkpoint covers, by name; empty for a new run
   */
  static RunFiles open(
      Path run,
      SearchSpace space,
      Objectives objectives,
      String host,
      InstantSource clock,
      FileChanges changes,
      Map<String, String> settings,
      Function<Architecture, Optional<BufferedImage>> drawing,
      Map<String, Extent> kept)
      throws IOException {
    Path folder = Files.createDirectories(run.resolve(CURVES));
    Map<String, Extent> earlier = new HashMap<>(kept);
    earlier.keySet().removeIf(name -> !name.startsWith(CURVES) || !Files.exists(run.resolve(name)));
    for (Path file : eventFiles(folder)) {
      String name = CURVES + "/" + file.getFileName();
      Extent extent = earlier.get(name);
      if (extent == null) {
        changes.delete(file);
      } else {
        reopened(changes, run, name, extent).close();
      }
    }
    byte[] header = (EpochsFile.header(objectives) + "\n").getBytes(StandardCharsets.UTF_8);
    Map<String, GrowingFile> growing = new HashMap<>();
    try {
      for (String name : LINES) {
        Extent extent = kept.get(name);
        growing.put(
            name,
            extent == null || (name.equals(TRAINING) && Files.notExists(run.resolve(name)))
                ? changes.create(
                    run, () -> name, out -> out.write(name.equals(EPOCHS) ? header : new byte[0]))
                : reopened(changes, run, name, extent));
      }
      EventFile events = EventFile.create(folder, host, clock, changes);
      events.settings(settings);
      growing.put(CURVES + "/" + events.path().getFileName(), events.file());
      changes.forceNames(folder);
      changes.forceNames(run);
      return new RunFiles(
          space,
          objectives,
          clock,
          growing,
          new Curves(space, objectives, events, drawing, sinceLastEpoch(run, space)),
          earlier);
    } catch (IOException | RuntimeException e) {
      for (GrowingFile file : growing.values()) {
        file.close();
      }
      throw e;
    }
  }

  /**
   * Returns the architectures that were evaluated after the last recorded epoch. They may be final
   * candidates.
   */
  private static List<Trial> sinceLastEpoch(Path run, SearchSpace space) throws IOException {
    int ended = EpochsFile.read(run.resolve(EPOCHS)).lines().size();
    return HistoryFile.read(run.resolve(HISTORY), space).lines().stream()
        .filter(
            line ->
                line.epoch() > ended || (line.epoch() == ended && line.stage() == Phase.DERIVATION))
        .toList();
  }

  public static List<Path> eventFiles(Path folder) throws IOException {
    return Disk.list(folder).stream().filter(EventFile::isOne).toList();
  }

  private static GrowingFile reopened(FileChanges changes, Path run, String name, Extent extent)
      throws IOException {
    Path file = run.resolve(name);
    return changes.create(
        file.resolveSibling(""),
        () -> file.getFileName().toString(),
        out -> extent.copy(file, out));
  }

  /** Records the architectures of one task. */
  public void history(List<Trial> lines) {
    Instant now = clock.instant();
    lines.forEach(line -> append(HISTORY, HistoryFile.line(line, space, objectives, now)));
    curves.evaluated(lines);
    flush();
  }

  public void epoch(EpochSummary epoch, Duration took) {
    append(EPOCHS, EpochsFile.row(epoch, took, clock.instant()));
    curves.epoch(epoch);
    flush();
  }

  public void training(TrainingPoint point) {
    append(TRAINING, (JsonText.write(point) + "\n").getBytes(StandardCharsets.UTF_8));
    curves.training(point);
    flush();
  }

  private void append(String name, byte[] line) {
    Objects.requireNonNull(growing.get(name)).write(line, 0, line.length);
  }

  /**
   * Makes the new bytes visible to readers. If that fails, {@link #force} tries again and reports
   * any error.
   */
  private void flush() {
    for (GrowingFile file : growing.values()) {
      try {
        file.flush();
      } catch (IOException e) {
        // the bytes stay in memory
      }
    }
  }

  /**
   * Waits until everything is on disk.
   *
   * @return the part of each file that is on disk, by name
   */
  Map<String, Extent> force() throws IOException {
    Map<String, Extent> extents = new HashMap<>(earlier);
    for (Map.Entry<String, GrowingFile> file : growing.entrySet()) {
      file.getValue().force();
      extents.put(file.getKey(), file.getValue().extent());
    }
    return extents;
  }

  /**
   * Closes the files. Bytes that can't be written now are lost, but no checkpoint depends on them.
   */
  @Override
  public void close() {
    curves.end();
    for (GrowingFile file : growing.values()) {
      try {
        file.close();
      } catch (IOException e) {
        // a resumed search does not need these bytes
      }
    }
  }
}
