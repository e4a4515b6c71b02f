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
 * Does the work of a lease on one model. The result depends only on the work, the blocks and the
 * corpus. Callers can use any thread, but only one at a time. If a call fails, the model's weights
 * are unknown afterwards.
 */
public interface Engine extends AutoCloseable {

  /**
   * The result of training.
   *
   * @param deltas the trained values minus the base values, for every block that the work uses;
   *     empty if all minibatches were dropped
   * @param advanced the updated blocks (base plus delta), which still have their base versions
   */
  record Training(Outcome.Trained outcome, List<BlockDelta> deltas, List<BlockValue> advanced) {}

  /** Receives the progress of an engine, on the engine's thread. */
  @FunctionalInterface
  interface Listener {
    /** Called when the last minibatch or architecture begins. */
    void nearlyDone();

    /**
     * Called when the program that evaluates an architecture has reached a {@linkplain Rungs rung}.
     * Only work with a single architecture has rungs.
     */
    default void reached(int rung, Report report) {}
  }

  /** Replaces the values of these blocks in the model. */
  void install(List<BlockValue> blocks);

  /**
   * Trains on one minibatch after another, each with a cell of its own. A minibatch starts with the
   * hidden state in which the previous one ended. At the end of the text, training wraps around
   * with a zero state.
   *
   * @param base the blocks that the work uses, with their current values in the model
   */
  Training train(Work.TrainShared work, List<BlockValue> base, Listener listener);

  /**
   * Evaluates cells on one validation minibatch, from the zero state.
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
