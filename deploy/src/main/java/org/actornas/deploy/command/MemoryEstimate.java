package org.actornas.deploy.command;

import org.actornas.languagemodel.model.ModelSettings;
import org.actornas.search.config.SearchConfig;
import org.actornas.text.corpus.Corpus;

/**
 * Estimates the memory that a search needs on CPUs. The constants are fitted to the peak RSS of
 * short searches, which MemoryEstimateTest lists.
 */
final class MemoryEstimate {
  private static final long MIB = 1L << 20;

  /** Bytes used by the JVM (including its heap), TensorFlow and the memory buffer. */
  private static final long FIXED = 700 * MIB;

  /**
   * The number of floats that each token of a minibatch needs per vocabulary word. They hold the
   * logits and their softmax, with a margin for the decoder's gradient.
   */
  private static final long VALUES_A_WORD = 3;

  /**
   * The number of floats that each token of a minibatch needs per hidden unit of a cell node. They
   * hold activations and gradients.
   */
  private static final long VALUES_A_UNIT = 8;

  private MemoryEstimate() {}

  /**
   * Estimates the process's memory use, in bytes.
   *
   * @param words the size of the vocabulary
   * @param tokens the number of tokens in all splits
   */
  static long bytes(SearchConfig settings, int words, long tokens) {
    ModelSettings model = settings.recipe().sharedModel(words);
    double positions = (double) model.batch() * model.steps();
    double step =
        positions
            * (VALUES_A_WORD * words
                + VALUES_A_UNIT
                    * settings.recipe().cells().nodes()
                    * (double) model.shape().hidden());
    int workers = settings.workers().count();
    // Besides the copies in the heap, each worker has the model's variables.
    double floats =
        settings.recipe().sharedParameters(words) * (double) (copiesInHeap(settings) + workers)
            + step * workers;
    return (long) (FIXED + Float.BYTES * floats) + Corpus.BYTES_TO_READ_A_TOKEN * tokens;
  }

  /** Estimates the part of the memory that must fit into Java's heap, in bytes. */
  static long heapBytes(SearchConfig settings, int words) {
    return 256 * MIB
        + Float.BYTES * settings.recipe().sharedParameters(words) * copiesInHeap(settings);
  }

  private static int copiesInHeap(SearchConfig settings) {
    // The store needs room for two copies of the weights, because replaced blocks stay in the
    // heap for a while. Each worker holds the pulled blocks.
    // Rounds add two copies of the momentum, and sums of twice the size.
    boolean usesRounds =
        settings.weights().momentum() == SearchConfig.Momentum.ALWAYS
            || settings.workers().roundSize() > 1;
    return (usesRounds ? 6 : 2) + settings.workers().count();
  }
}
