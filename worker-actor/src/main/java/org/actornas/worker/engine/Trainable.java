package org.actornas.worker.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.actornas.protocol.work.Report;
import org.actornas.transfer.FolderShelf;

/** The model's part of a {@link ResumableTraining}. It begins untrained, and serves one work. */
public interface Trainable {
  /**
   * Continues from the model that this worker has kept since its latest lease. Returns false if it
   * has none.
   */
  default boolean recall() {
    return false;
  }

  /** The large files of a state, which the model reads as they arrive, before {@link #load}. */
  default Map<String, FolderShelf.Reader> readers() {
    return Map.of();
  }

  /**
   * Continues from a folder that {@link #save} has written. After an exception the model is still
   * untrained.
   *
   * @param minibatches those of the state. They are fewer than the work's if a later state is lost
   * @throws java.nio.file.NoSuchFileException if the state is missing
   * @throws org.actornas.checkpoint.UnfitFilesException if it is unusable
   */
  void load(Path state, long minibatches) throws IOException;

  /**
   * Trains up to the last step of the work, and returns the numbers by which models are compared.
   * Those of an {@linkplain org.actornas.protocol.work.Work.TrainModel#assists assistant} are not
   * used.
   */
  Report train();

  /**
   * The minibatches of the work that {@link #train} has left, because the lease {@linkplain
   * Engine.Listener#endsEarly ended early}.
   */
  default long untrained() {
    return 0;
  }

  default boolean hasDiverged(Report trained) {
    return trained.hasFailed();
  }

  /**
   * Writes all that the next step depends on, including the state of the optimizer.
   *
   * @return further files of the state. Another thread may write them while the model trains on
   */
  Map<String, FolderShelf.Content> save(Path state) throws IOException;

  /** Whether the memory suffices to keep the files of {@link #save} during the next lease. */
  default boolean savesInBackground() {
    return false;
  }

  /**
   * Tests the finished model, and writes it into a folder with the layout of a run.
   *
   * @return the report with the numbers of the test
   */
  Report export(Report trained, Path state) throws IOException;
}
