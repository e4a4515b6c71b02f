package org.actornas.worker.engine;

import java.io.IOException;
import java.nio.file.Path;
import org.actornas.protocol.work.Report;

/** The model's part of a {@link ResumableTraining}. It begins untrained, and serves one work. */
public interface Trainable {
  /**
   * Continues from the model that this worker has kept since its latest lease. Returns false if it
   * has none.
   */
  default boolean recall() {
    return false;
  }

  /**
   * Continues from a folder that {@link #save} has written. After an exception the model is still
   * untrained.
   *
   * @throws java.nio.file.NoSuchFileException if the state is missing
   * @throws org.actornas.checkpoint.UnfitFilesException if it is unusable
   */
  void load(Path state) throws IOException;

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

  /** Writes all that the next step depends on, including the state of the optimizer. */
  void save(Path state) throws IOException;

  /**
   * Tests the finished model, and writes it into a folder with the layout of a run.
   *
   * @return the report with the numbers of the test
   */
  Report export(Report trained, Path state) throws IOException;
}
