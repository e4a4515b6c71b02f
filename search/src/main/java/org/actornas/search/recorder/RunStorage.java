package org.actornas.search.recorder;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.actornas.checkpoint.CheckpointFolder;
import org.actornas.checkpoint.CheckpointFolder.Restored;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.Fence;
import org.actornas.checkpoint.Identity;
import org.actornas.checkpoint.RunFile;
import org.actornas.checkpoint.SavedParts;
import org.actornas.checkpoint.UnfitFilesException;
import org.actornas.controller.finals.FinalStage;
import org.actornas.controller.schedule.SearchSnapshot;
import org.actornas.controller.task.Finalist;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.buffer.BufferSnapshot;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.runs.KeptFiles;
import org.actornas.search.migration.StoredState;
import org.actornas.strategies.proposal.PolicySnapshot;
import org.actornas.transfer.FolderShelf;

/**
 * Gives the leader of a search access to the run's {@linkplain RunFiles record} and checkpoints.
 */
public final class RunStorage implements AutoCloseable {

  private static final Pattern COPY = Pattern.compile("(\\d{1,18})\\D.*");
  private static final Pattern STATE = Pattern.compile("(.+)-(\\d{1,18})\\.zip");

  private final Identity identity;
  private final Fence fence;
  private final CheckpointFolder checkpoints;
  private final RunFiles files;
  private final List<DamagedFileException> damaged;
  private Optional<SavedSearch> saved;
  private Optional<KeptFiles> kept = Optional.empty();

  private RunStorage(
      Identity identity,
      Fence fence,
      CheckpointFolder checkpoints,
      RunFiles files,
      Optional<Restored<SavedSearch>> restored) {
    this.identity = identity;
    this.fence = fence;
    this.checkpoints = checkpoints;
    this.files = files;
    this.saved = restored.map(Restored::value);
    this.damaged = restored.map(Restored::damaged).orElse(List.of());
  }

  /** Looks at a checkpoint and the settings of its identity, and may reject it. */
  public interface Inspection {
    void accept(Map<String, String> settings, SavedSearch saved) throws IOException;
  }

  /**
   * Opens the files of a run and becomes its leader. Before it changes anything, it reads the
   * newest undamaged checkpoint and checks that this checkpoint belongs to the search.
   *
   * @param run the run's folder, which must exist
   * @param identity the corpus and the settings of the search
   * @param settings the settings that TensorBoard shows, by key
   * @param host the name of this machine
   * @param drawing a function that draws a cell for TensorBoard, where supported
   * @throws UnfitFilesException if the files are damaged, belong to another search, or were written
   *     by an earlier version of the program
   */
  public static RunStorage open(
      Path run,
      Identity identity,
      Inspection inspection,
      SearchSpace space,
      Objectives objectives,
      Map<String, String> settings,
      String host,
      InstantSource clock,
      Disk disk,
      Function<Architecture, Optional<BufferedImage>> drawing)
      throws IOException {
    RunFile.requireOnlyFiles(run);
    requireFormat(run);
    CheckpointFolder checkpoints = SavedSearchFormat.in(RunFile.CHECKPOINTS.in(run));
    Optional<Restored<SavedSearch>> restored = restore(run, identity, inspection, checkpoints);
    Fence fence = Fence.take(run, disk);
    if (!checkpoints.newest().equals(restored.map(Restored::newest))) {
      // the former leader has saved a checkpoint in the meantime
      restored = restore(run, identity, inspection, checkpoints);
    }
    Files.createDirectories(RunFile.CHECKPOINTS.in(run));
    new PolicyFile(run).delete(fence);
    RunFiles files =
        RunFiles.open(
            run,
            space,
            objectives,
            host,
            clock,
            fence,
            settings,
            drawing,
            restored.map(found -> found.value().files()).orElse(Map.of()));
    return new RunStorage(identity, fence, checkpoints, files, restored);
  }

  /** Reads the memory buffer from a run's last checkpoint, so that another search can reuse it. */
  public static BufferSnapshot buffer(Path run) throws IOException {
    return SavedSearchFormat.in(RunFile.CHECKPOINTS.in(run))
        .restore(SavedSearchFormat::buffer)
        .map(Restored::value)
        .orElse(BufferSnapshot.EMPTY);
  }

  /** Reads the final stage from a run's last checkpoint; empty unless it has begun. */
  public static Optional<FinalStage.Snapshot> finalStage(Path run) throws IOException {
    return SavedSearchFormat.in(RunFile.CHECKPOINTS.in(run))
        .restore(SavedSearchFormat::finalStage)
        .flatMap(Restored::value);
  }

  /**
   * Inspects the checkpoint that {@link #open} would read, if there is one. Changes no file.
   *
   * @throws UnfitFilesException if the run cannot be resumed with this identity
   */
  public static void inspect(Path run, Identity identity, Inspection inspection)
      throws IOException {
    RunFile.requireOnlyFiles(run);
    requireFormat(run);
    var _ = restore(run, identity, inspection, SavedSearchFormat.in(RunFile.CHECKPOINTS.in(run)));
  }

  private static void requireFormat(Path run) throws IOException {
    if (StoredState.isInJournal(run)
        && SavedSearchFormat.in(RunFile.CHECKPOINTS.in(run)).newest().isEmpty()) {
      throw new UnfitFilesException(
          "it has a journal and no checkpoint. nas resume imports such a search");
    }
    if (Files.exists(RunFile.HISTORY.in(run)) && !Files.exists(RunFile.CHECKPOINTS.in(run))) {
      throw new UnfitFilesException(
          "%s is missing. Without it the search would start again and replace %s"
              .formatted(RunFile.CHECKPOINTS.in(run), RunFile.HISTORY.in(run)));
    }
  }

  private static Optional<Restored<SavedSearch>> restore(
      Path run, Identity identity, Inspection inspection, CheckpointFolder checkpoints)
      throws IOException {
    return checkpoints.restore(
        parts -> {
          SavedSearch saved = SavedSearchFormat.read(identity, parts);
          RunFiles.require(run, saved.files());
          inspection.accept(SavedSearchFormat.settings(identity, parts), saved);
          return saved;
        });
  }

  /**
   * Returns the checkpoint that was read when the files were opened; empty for a new search. Only
   * the first call returns it, so that its weights do not stay in memory.
   */
  public Optional<SavedSearch> takeSaved() {
    Optional<SavedSearch> taken = saved;
    saved = Optional.empty();
    return taken;
  }

  /** Returns an error for each damaged checkpoint that is newer than the one that was read. */
  public List<DamagedFileException> damaged() {
    return damaged;
  }

  public Fence fence() {
    return fence;
  }

  public RunFiles files() {
    return files;
  }

  /** Lets each further checkpoint delete the files of the trials that are not among the best. */
  public void keepOnly(KeptFiles best) {
    kept = Optional.of(best);
  }

  /** Records the trials of one task. */
  public void record(List<Trial> trials) {
    files.history(trials);
    kept.ifPresent(best -> best.add(trials));
  }

  /**
   * Saves a checkpoint that covers everything recorded so far, and waits until it is on disk.
   *
   * @param isLast whether the search has ended. If it has, {@link PolicyFile} is written too
   * @return the path of the checkpoint's manifest
   */
  public Path save(
      SearchSnapshot search,
      PolicySnapshot policy,
      BufferSnapshot buffer,
      WeightsSnapshot weights,
      boolean isLast)
      throws IOException {
    Map<String, Long> states = awaitStates(search);
    fence.require();
    SavedSearch all = new SavedSearch(search, policy, buffer, weights, files.force());
    SavedParts parts = checkpoints.save(SavedSearchFormat.parts(identity, all), fence);

    if (isLast) {
      new PolicyFile(fence.run())
          .write(policy.version(), parts.hash(SavedSearchFormat.POLICY), fence);
    }
    deleteCopies(search, states);
    kept.ifPresent(best -> best.deleteOthers(isLast));
    return parts.manifest();
  }

  /**
   * Waits for the states that workers are still saving, because a checkpoint needs them. Returns
   * the minibatches of each training's newest state.
   */
  private Map<String, Long> awaitStates(SearchSnapshot search) throws IOException {
    FolderShelf shelf = FolderShelf.in(RunFile.copies(fence.run()));
    Map<String, Long> states = new HashMap<>();
    for (Finalist model : search.trainedModels()) {
      states.put(model.training(), shelf.await(model.training(), model.done(), () -> {}));
    }
    return states;
  }

  /** Deletes the copies of evaluation folders and the states that are no longer needed. */
  private void deleteCopies(SearchSnapshot search, Map<String, Long> states) {
    try {
      for (Path copy : Disk.list(RunFile.copies(fence.run()))) {
        String file = copy.getFileName().toString();
        Matcher name = COPY.matcher(file);
        Matcher state = STATE.matcher(file);
        if (name.matches()
            ? search.isEvaluated(Long.parseLong(name.group(1)))
            : state.matches()
                && Long.parseLong(state.group(2)) < states.getOrDefault(state.group(1), 0L)) {
          Files.deleteIfExists(copy);
        }
      }
    } catch (IOException e) {
      // Ignored: most runs have no such folder. Otherwise, the next checkpoint tries again.
    }
  }

  @Override
  public void close() {
    files.close();
  }
}
