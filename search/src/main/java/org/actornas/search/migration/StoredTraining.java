package org.actornas.search.migration;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.actornas.checkpoint.CheckpointFolder.Restored;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.Identity;
import org.actornas.checkpoint.RunFile;
import org.actornas.languagemodel.TrainedResult;
import org.actornas.languagemodel.export.TrainingResult;
import org.actornas.languagemodel.training.Checkpoint;
import org.actornas.languagemodel.training.EndReason;
import org.actornas.languagemodel.training.TrainingCheckpoints;
import org.actornas.protocol.work.Work;
import org.actornas.runs.SearchFailedException;
import org.actornas.transfer.FolderShelf;

/**
 * The state of a training that an earlier release ran without the actors. It lies in {@code
 * checkpoints/from-scratch/}, and becomes the first state of a new run.
 */
public record StoredTraining(Checkpoint state) {
  /** Whether a folder has the state of a training that its model does not include. */
  public static boolean isInterrupted(Path run) throws IOException {
    if (Files.notExists(RunFile.TRAINING_CHECKPOINTS.in(run))) {
      return false;
    }
    Optional<TrainingResult> result = TrainedResult.whole(run);
    if (result.isEmpty()) {
      return true;
    }
    // a model that a new run has finished from this state has its own folder
    return Files.notExists(RunFile.TRAINING.in(run))
        && outline(run)
            .filter(
                saved ->
                    result.get().ended().equals(EndReason.FINALS_BUDGET.label())
                        || saved.progress().epochsDone() > result.get().epochs())
            .isPresent();
  }

  /** The hash of the text of a folder's training; empty if it has no such state. */
  public static Optional<String> textHash(Path run) {
    return outline(run).map(TrainingCheckpoints.Outline::corpus);
  }

  private static Optional<TrainingCheckpoints.Outline> outline(Path run) {
    try {
      return TrainingCheckpoints.outline(RunFile.TRAINING_CHECKPOINTS.in(run));
    } catch (IOException e) {
      return Optional.empty(); // a model can go on without its checkpoints
    }
  }

  /**
   * Reads the newest intact state; empty if the training has saved none.
   *
   * @throws SearchFailedException if all are damaged, or belong to other settings or another text
   */
  public static Optional<StoredTraining> read(Path run, Identity identity)
      throws SearchFailedException {
    Path folder = RunFile.TRAINING_CHECKPOINTS.in(run);
    try {
      return new TrainingCheckpoints(folder, identity)
          .load()
          .map(Restored::value)
          .map(StoredTraining::new);
    } catch (IOException e) {
      throw new SearchFailedException(
          SearchFailedException.Reason.FILES,
          "the training in %s cannot be resumed: %s. To start it again, move %s elsewhere."
              .formatted(run, e.getMessage(), folder),
          e);
    }
  }

  /** Puts the state where the worker of a new run with this identity begins. */
  public void write(Path run, Identity identity) throws IOException {
    Path copies = Files.createDirectories(RunFile.copies(run));
    Path folder = Files.createTempDirectory(copies, Work.TrainModel.PREFIX);
    var _ = new TrainingCheckpoints(RunFile.WINNER_CHECKPOINT.in(folder), identity).save(state);
    FolderShelf.in(copies).save(Work.TrainModel.FIRST_STATE, folder, () -> {});
    Disk.deleteAll(folder);
  }
}
