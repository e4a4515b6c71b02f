package org.actornas.worker.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Semaphore;
import java.util.zip.ZipException;
import org.actornas.checkpoint.Disk;
import org.actornas.checkpoint.UnfitFilesException;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Work;
import org.actornas.transfer.FolderShelf;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Trains any model from one step to another: loads its state, trains it further, and saves it. */
public final class ResumableTraining {
  private static final Logger LOG = LoggerFactory.getLogger(ResumableTraining.class);

  /** All workers of a process share its heap, so only one of them saves in the background. */
  private static final Semaphore BACKGROUND = new Semaphore(1);

  private final FolderShelf shelf;
  private final Path workspace;
  private final Path copies;
  private final Runnable progress;

  /** The latest save, and whether it has succeeded. */
  private CompletableFuture<Boolean> saved = CompletableFuture.completedFuture(true);

  /**
   * @param shelf keeps the states
   * @param workspace the folder in which states are unpacked
   * @param copies the folder in which a run on this machine may have a first state
   * @param progress shows the worker that the lease advances
   */
  public ResumableTraining(FolderShelf shelf, Path workspace, Path copies, Runnable progress) {
    this.copies = copies;
    this.shelf = shelf;
    this.workspace = workspace;
    this.progress = progress;
  }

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
      if (work.from() > 0 && !(work.continues() && model.recall())) {
        load(work, model);
      } else if (work.from() == 0 && work.restarts() == 0 && hasFirstState()) {
        load(work, model, Work.TrainModel.FIRST_STATE, work.until());
      }
      Report trained = model.train();
      return work.assists() || model.hasDiverged(trained) ? trained : save(work, model, trained);
    } catch (IOException e) {
      if (Thread.currentThread().isInterrupted()) {
        throw new CancellationException("the training was interrupted");
      }
      throw new StorageException("the state of a training can't be moved: " + e, e);
    }
  }

  /** Waits for the save that may still be under way, and returns whether it has succeeded. */
  public boolean awaitSave() {
    return saved.join();
  }

  /** Each work has its own folders, because an expired lease may still be under way. */
  private Path newFolder(Work.TrainModel work) throws IOException {
    return Files.createTempDirectory(workspace, work.name() + ".");
  }

  /** If the state is lost or damaged, the model repeats the steps since an earlier one, or all. */
  private void load(Work.TrainModel work, Trainable model) throws IOException {
    long found = shelf.await(work.name(), work.from(), progress);
    if (found < work.from()) {
      logLost(Work.TrainModel.state(work.name(), work.from()), "it is missing");
    }
    if (found > 0) {
      load(work, model, Work.TrainModel.state(work.name(), found), found);
    }
  }

  /** A first state takes the place of the first lease. Only a run on this machine can have one. */
  private boolean hasFirstState() {
    return Files.exists(copies.resolve(Work.TrainModel.FIRST_STATE + ".zip"));
  }

  private void load(Work.TrainModel work, Trainable model, String state, long found)
      throws IOException {
    Path folder = newFolder(work);
    try {
      shelf.load(state, folder, model.readers(), progress);
      model.load(folder, found);
    } catch (ZipException | NoSuchFileException | UnfitFilesException e) {
      logLost(state, e instanceof NoSuchFileException ? "it is missing" : e.getMessage());
    } finally {
      Disk.deleteAll(folder);
    }
  }

  private static void logLost(String state, @Nullable String problem) {
    LogEvent.CHECKPOINT_DAMAGED.log(LOG, state + ": " + problem);
  }

  /**
   * After a failure in the background the lease waits for its save, so that it reports the next.
   */
  private Report save(Work.TrainModel work, Trainable model, Report trained) throws IOException {
    boolean hasSaved = awaitSave();
    long done = work.until() - model.untrained();
    String state = Work.TrainModel.state(work.name(), done);
    Path folder = newFolder(work);
    boolean isHandedOver = false;
    try {
      if (done == work.total()) {
        Report report = model.export(trained, folder);
        shelf.save(state, folder, progress);
        return report;
      }
      Map<String, FolderShelf.Content> files = model.save(folder);
      isHandedOver = hasSaved && model.savesInBackground() && BACKGROUND.tryAcquire();
      if (isHandedOver) {
        beginSave(state, folder, files);
      } else {
        shelf.save(state, folder, files, progress);
        saved = CompletableFuture.completedFuture(true);
      }
      return trained;
    } finally {
      if (!isHandedOver) {
        Disk.deleteAll(folder);
      }
    }
  }

  /** Returns once the shelf knows that the state is on its way, so that readers wait for it. */
  private void beginSave(String state, Path folder, Map<String, FolderShelf.Content> files) {
    CompletableFuture<Boolean> begun = new CompletableFuture<>();
    Runnable sent =
        () -> {
          begun.complete(true);
          progress.run();
        };
    saved =
        CompletableFuture.supplyAsync(
                () -> saveAndDelete(state, folder, files, sent),
                save -> new Thread(save, "nas-save").start())
            .exceptionally(
                failure -> {
                  logLost(state, "it could not be saved: " + failure.getCause());
                  return false;
                });
    CompletableFuture.anyOf(begun, saved).join();
  }

  private boolean saveAndDelete(
      String state, Path folder, Map<String, FolderShelf.Content> files, Runnable sent) {
    try {
      try {
        shelf.save(state, folder, files, sent);
        return true;
      } finally {
        Disk.deleteAll(folder);
      }
    } catch (IOException e) {
      throw new CompletionException(e);
    } finally {
      BACKGROUND.release();
    }
  }
}
