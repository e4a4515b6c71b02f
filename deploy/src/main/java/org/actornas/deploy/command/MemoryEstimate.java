package org.actornas.deploy.command;

import org.actornas.deploy.config.SearchConfig;
import org.actornas.protocol.weights.WeightsShape;

/**
 * Estimates the memory that a search needs on CPUs. The constants are fitted to the peaks in
 * docs/benchmarks.md.
 */
final class MemoryEstimate {
  private static final long MIB = 1L << 20;

  /** Bytes used by the JVM (including its heap), TensorFlow and the memory buffer. */
  private static final long FIXED = 600 * MIB;

  /**
   * Floats stored per vocabulary word and minibatch position: the logits, their softmax and their
   * gradient.
   */
  private static final long VALUES_A_WORD = 3;

  /** Floats stored per hidden unit, cell node and minibatch position: activations and gradients. */
  private static final long VALUES_A_UNIT = 8;

  private MemoryEstimate() {}

  /**
   * Estimates the process's memory use, in bytes.
   *
   * @param words size of the vocabulary
   * @param tokens number of tokens in all splits
   */
  static long bytes(SearchConfig settings, int words, long tokens) {
    SearchConfig.Model model = settings.model();
    WeightsShape shape = settings.shape(words);
    long weights =
        shape.blocks().values().stream()
            .mapToLong(block -> (long) block.rows() * block.columns())
            .sum();
    double positions = (double) model.batch() * model.bpttSteps();
    double step =
        positions
            * (VALUES_A_WORD * words
                + VALUES_A_UNIT * model.cells().nodes() * (double) model.hidden());
    int workers = settings.workers().count();
    // one copy in the store, and two in each worker: the pulled blocks and the model's variables
    double floats = weights * (1 + 2.0 * workers) + step * workers;
    return (long) (FIXED + Float.BYTES * (floats + tokens));
  }
}
