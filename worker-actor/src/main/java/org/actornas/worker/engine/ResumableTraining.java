package org.actornas.worker.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.CancellationException;
import java.util.zip.ZipException;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.UnfitFilesException;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.transfer.FolderShelf;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.slf4j.LoggerFactory;

/**
 * Trains any model from one step to another: loads its state, trains it further, and saves it.
 *
 * @param shelf keeps the states
 * @param workspace the folder in which states are unpacked
 * @param progress shows the worker that the lease advances
 */
public record ResumableTraining(FolderShelf shelf, Path workspace, Runnable progress) {

  /**
   * Does the work. A model that has diverged is not saved, and neither is that of an assistant.
   *
   * @throws CancellationException if the thread was interrupted
   */
  public Report run(Work.TrainModel work, Trainable model) {
    if (work.isRetraining()) {
      return model.train();
    }
    try {
      if (!Files.isDirectory(workspace)) {
        Files.createDirectories(workspace);
      }
      // Each work has its own folder, because an expired lease may still be under way.
      Path folder = Files.createTempDirectory(workspace, work.name() + ".");
      try {
        if (work.from() > 0 && !(work.continues() && model.recall())) {
          load(Work.TrainModel.state(work.name(), work.from()), model, folder.resolve("before"));
        }
        Report trained = model.train();
        return work.assists() || model.hasDiverged(trained)
            ? trained
            : save(work, model, trained, folder.resolve("after"));
      } finally {
        Disk.deleteAll(folder);
      }
    } catch (IOException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw new CancellationException("the training was interrupted");
      }
      throw new StorageException("the state of a training can't be moved: " + e, e);
    }
  }

  /** If the state is lost or damaged, the model stays untrained, and so repeats the steps. */
  private void load(String state, Trainable model, Path folder) throws IOException {
    try {
      shelf.load(state, folder, progress);
      model.load(folder);
    } catch (ZipException | NoSuchFileException | UnfitFilesException e) {
      String problem = e instanceof NoSuchFileException ? "it is missing" : e.getMessage();
      LogEvent.CHECKPOINT_DAMAGED.log(
          LoggerFactory.getLogger(ResumableTraining.class), state + ": " + problem);
    }
  }

  private Report save(Work.TrainModel work, Trainable model, Report trained, Path folder)
      throws IOException {
    Files.createDirectory(folder);
    Report report = trained;
    long done = work.until() - model.untrained();
    if (done == work.total()) {
      report = model.export(trained, folder);
    } else {
      model.save(folder);
    }
    shelf.save(Work.TrainModel.state(work.name(), done), folder, progress);
    return report;
  }
}
