package org.actornas.worker.engine;

import java.util.List;
import java.util.concurrent.CancellationException;
import org.actornas.protocol.weights.BlockDelta;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.protocol.work.Rungs;
import org.actornas.protocol.work.Work;

/**
 * Executes a worker's tasks on one model. The result depends only on the task, the weights and the
 * corpus. Calls may come from any thread but must not overlap. If a call fails, the model's weights
 * are undefined afterwards.
 */
public interface Engine extends AutoCloseable {

  /**
   * The result of training.
   *
   * @param deltas the change that training made to each block of the task. The list is empty if
   *     every minibatch was dropped because of a non-finite loss or gradient
   * @param advanced the blocks with the deltas added. They still have their old version numbers
   */
  record Training(Outcome.Trained outcome, List<BlockDelta> deltas, List<BlockValue> advanced) {}

  /** Receives the progress of an engine, on the engine's thread. */
  @FunctionalInterface
  interface Listener {
    /** Called when the engine starts the last part of a task, such as its last minibatch. */
    void nearlyDone();

    /**
     * Called when the program that evaluates an architecture has reached a {@linkplain Rungs rung}.
     * Never called for a task with several architectures.
     */
    default void reached(int rung, Report report) {}
  }

  /** Replaces the values of these blocks in the model. */
  void install(List<BlockValue> blocks);

  /**
   * Trains on consecutive minibatches, one per cell. The hidden state carries over from each
   * minibatch to the next. At the end of the text, training returns to the beginning and resets the
   * hidden state to zero.
   *
   * @param base the blocks that the work uses, with their current values in the model
   */
  Training train(Work.TrainShared work, List<BlockValue> base, Listener listener);

  /**
   * Evaluates cells on one validation minibatch, with a zero initial state.
   *
   * @param weightsVersion the store's version of the weights, which is copied to the result
   */
  Outcome.Evaluated evaluate(Work.Evaluate work, long weightsVersion, Listener listener);

  /**
   * Finds the best cell on the whole validation split. The perplexity of a cell that cannot win is
   * estimated from a part of the split.
   *
   * @param weightsVersion the store's version of the weights, which is copied to the result
   */
  Outcome.Evaluated score(Work.Score work, long weightsVersion, Listener listener);

  /**
   * Trains a cell from scratch and returns its perplexity on the whole validation split: infinity
   * if the training diverged.
   *
   * @throws CancellationException if the thread was interrupted
   */
  default Outcome.Evaluated trainFromScratch(Work.TrainFromScratch work, Listener listener) {
    throw new UnsupportedOperationException("this engine does not train from scratch");
  }

  @Override
  void close();
}
