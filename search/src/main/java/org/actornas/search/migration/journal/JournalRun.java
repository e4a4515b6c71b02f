package org.actornas.search.migration.journal;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.actornas.checkpoint.DamagedFileException;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.Extent;
import org.actornas.checkpoint.FileChanges;
import org.actornas.checkpoint.Identity;
import org.actornas.checkpoint.RunFile;
import org.actornas.checkpoint.UnfitFilesException;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.weights.WeightsSnapshot;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.results.EpochsFile;
import org.actornas.runs.results.HistoryFile;
import org.actornas.runs.results.Metric;
import org.actornas.search.migration.StoredState;
import org.actornas.search.recorder.PolicyFile;
import org.actornas.search.recorder.RunFiles;
import org.actornas.search.recorder.SavedSearch;
import org.actornas.search.recorder.SavedSearchFormat;
import org.actornas.strategies.proposal.PolicySnapshot;

/**
 * The folder of a search that saved its state in a journal instead of checkpoints. This class never
 * opens the journal, because opening such a database can run code.
 */
public final class JournalRun {
  private final Path run;
  private final Path checkpoints;
  private final FileChanges changes;

  public JournalRun(Path run, Disk disk) {
    this.run = run;
    this.checkpoints = RunFile.CHECKPOINTS.in(run);
    this.changes = FileChanges.unfenced(disk);
  }

  /** Whether the folder belongs to such a search, and has not been imported yet. */
  public boolean awaitsImport() throws IOException {
    return StoredState.isInJournal(run) && SavedSearchFormat.in(checkpoints).newest().isEmpty();
  }

  /** The folder of the shared weights. */
  public Path weights() {
    return checkpoints.resolve("weights");
  }

  /** The folder that keeps the files that {@link #save} replaces. */
  public Path originals() {
    return checkpoints.resolve("before-import");
  }

  /**
   * Reads the policy. It may have learned from some steps after the last finished epoch.
   *
   * @throws UnfitFilesException if there is none, because no epoch has finished
   */
  public PolicySnapshot policy() throws IOException {
    PolicyFile file = new PolicyFile(run);
    if (!file.exists()) {
      throw noEpoch();
    }
    return file.read();
  }

  private UnfitFilesException noEpoch() {
    return new UnfitFilesException(
        "an earlier version of the program started it, and it has no finished epoch with a saved policy. To start it again, use nas run --config %s"
            .formatted(RunFile.CONFIG.in(run)));
  }

  /**
   * Reads the finished epochs. An epoch has finished when both its row and its policy are on disk.
   *
   * @param isComplete whether the search has scored all its final candidates
   * @throws UnfitFilesException if no epoch has finished, or a file is damaged
   */
  public FinishedEpochs read(
      SearchSettings settings, SearchSpace space, long policyVersion, boolean isComplete)
      throws IOException {
    List<EpochsFile.Epoch> rows =
        EpochsFile.read(RunFile.EPOCHS.in(run)).lines().stream()
            .takeWhile(row -> row.value(Metric.POLICY_VERSION) <= policyVersion)
            .toList();
    if (rows.isEmpty()) {
      throw noEpoch();
    }
    Path file = RunFile.HISTORY.in(run);
    List<Trial> history =
        HistoryFile.read(file, space).lines().stream()
            .takeWhile(
                line ->
                    line.epoch() <= rows.size() && (isComplete || line.stage() == Phase.CONTROLLER))
            .toList();
    long evaluations = rows.stream().mapToLong(row -> (long) row.value(Metric.EVALUATIONS)).sum();
    if (history.size() < evaluations) {
      throw new DamagedFileException(
          file,
          "it has %,d lines, but its %d finished epochs had %,d evaluations"
              .formatted(history.size(), rows.size(), evaluations));
    }
    EpochsFile.Epoch last = rows.get(rows.size() - 1);
    return new FinishedEpochs(
        settings,
        rows.size(),
        history,
        last.value(Metric.BASELINE),
        (int) last.value(Metric.BUFFER_SIZE));
  }

  /**
   * Writes the search's first checkpoint. The manifest appears last, so an interrupted import is
   * simply repeated.
   */
  public void save(
      Identity identity, FinishedEpochs finished, PolicySnapshot policy, WeightsSnapshot weights)
      throws IOException {
    List<String> epochs = lines(RunFiles.EPOCHS).skip(1).limit(finished.epochs()).toList();
    replace(RunFiles.EPOCHS, EpochsFile.withAllColumns(epochs));
    replace(RunFiles.HISTORY, lines(RunFiles.HISTORY).limit(finished.history().size()));
    SavedSearch saved =
        new SavedSearch(
            finished.snapshot(policy.version(), weights.version()),
            policy,
            finished.buffer(),
            weights,
            extents());
    // Saving deletes all other parts in its folder, even if it fails. The only policy is such a
    // part.
    Path staging = checkpoints.resolve("importing");
    if (Files.exists(staging)) {
      Disk.deleteAll(staging);
    }
    Path manifest =
        SavedSearchFormat.in(staging)
            .save(SavedSearchFormat.parts(identity, saved), changes)
            .manifest();
    for (Path part : Disk.list(staging)) {
      if (!part.equals(manifest)) {
        copy(part, checkpoints.resolve(part.getFileName()));
      }
    }
    copy(manifest, checkpoints.resolve(manifest.getFileName()));
    Disk.deleteAll(staging);
  }

  private Stream<String> lines(String name) throws IOException {
    return new String(Files.readAllBytes(run.resolve(name)), StandardCharsets.UTF_8).lines();
  }

  private void replace(String name, Stream<String> lines) throws IOException {
    // the suffix keeps the folder from being listed as a run
    Path original = Files.createDirectories(originals()).resolve(name + ".original");
    if (Files.notExists(original)) {
      copy(run.resolve(name), original);
      changes.forceNames(checkpoints);
    }
    String text = lines.collect(Collectors.joining("\n", "", "\n"));
    changes.write(run.resolve(name), text.getBytes(StandardCharsets.UTF_8));
  }

  private void copy(Path from, Path to) throws IOException {
    changes.write(to, Files.readAllBytes(from));
  }

  private Map<String, Extent> extents() throws IOException {
    Map<String, Extent> extents = new HashMap<>();
    for (String name : List.of(RunFiles.HISTORY, RunFiles.EPOCHS)) {
      extents.put(name, Extent.of(run.resolve(name)));
    }
    for (Path file : RunFiles.eventFiles(Files.createDirectories(RunFile.CURVES.in(run)))) {
      extents.put(RunFiles.CURVES + "/" + file.getFileName(), Extent.of(file));
    }
    return extents;
  }
}
