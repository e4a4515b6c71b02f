package org.actornas.deploy.command;

import org.actornas.deploy.config.SearchConfig;
import org.actornas.protocol.weights.WeightsShape;

/**
 * Estimates the memory that a search needs on CPUs. The constants are fitted to the peaks in
 * docs/benchmarks.md.
 */
final class MemoryEstimate {
  private static final long MIB = 1L << 20;

  /** Bytes of the JVM with its heap, of TensorFlow and of the memory buffer. */
  private static final long FIXED = 600 * MIB;

  /**
   * Numbers in memory for each word of the vocabulary and each position in a minibatch: the logits,
   * their softmax and their gradient.
   */
  private static final long VALUES_A_WORD = 3;

  /**
   * Numbers in memory for each unit of a cell node and each position in a minibatch: values for the
   * backward pass, and gradients.
   */
  private static final long VALUES_A_UNIT = 8;

  private MemoryEstimate() {}

  /**
   * Estimates the bytes of the whole process.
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
