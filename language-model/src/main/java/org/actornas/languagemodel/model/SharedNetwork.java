package org.actornas.languagemodel.model;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.graph.ChoiceGraph;
import org.actornas.languagemodel.graph.MinibatchScore;
import org.actornas.languagemodel.graph.TrainingStep;
import org.actornas.protocol.weights.BlockName;
import org.actornas.protocol.weights.BlockValue;
import org.actornas.text.corpus.Corpus;
import org.actornas.text.corpus.Minibatch;
import org.actornas.text.corpus.Split;
import org.actornas.text.corpus.Streams;

/**
 * A worker's copy of the shared weights, with graphs that train and score any architecture of the
 * search space. Close it to free its native memory. Only one thread may use it at a time.
 */
public interface SharedNetwork extends AutoCloseable {
  /** Overwrites some blocks. */
  void write(List<BlockValue> blocks);

  /** Returns a function that gives the current values of a block in a new array. */
  Function<BlockName, float[]> reader();

  /** Returns the means to compute deltas on the device; empty if the host computes them. */
  default Optional<DeviceDeltas> deviceDeltas() {
    return Optional.empty();
  }

  /**
   * Begins a lease of training with a cursor's carry, and returns the hidden state in it. Both are
   * empty at first.
   */
  default float[] resume(float[] carry) {
    return carry;
  }

  /** Ends a lease of training with a hidden state, and returns the cursor's carry. */
  default float[] suspend(float[] state) {
    return state;
  }

  /** Lets only the first nodes of each cell count from now on, if the depth is no decision. */
  default void limitDepth(int nodes) {}

  /** Names the step that will follow the next one, so that a GPU need not wait for its matches. */
  default void announce(RecurrentCell cell, Supplier<Minibatch> minibatch) {}

  TrainingStep train(
      RecurrentCell cell, Minibatch minibatch, float[] carry, float learningRate, long counter);

  MinibatchScore evaluate(RecurrentCell cell, Minibatch minibatch, float[] carry);

  /** Returns the text on which the final candidates are scored. */
  default Streams scoring(Corpus text, int streams) {
    return text.streams(Split.VALID, streams);
  }

  default ChoiceGraph.Scored evaluateChoices(RecurrentCell cell, Minibatch minibatch) {
    throw new UnsupportedOperationException("the choices of this model have no gradient");
  }

  /**
   * Trains a mixture of all cells, and so changes all blocks.
   *
   * @param like any cell of the search space
   */
  default TrainingStep trainMixture(
      List<Double> mixture,
      RecurrentCell like,
      Minibatch minibatch,
      float[] carry,
      float learningRate,
      long counter) {
    throw new UnsupportedOperationException("the cells of this model cannot be mixed");
  }

  /** Scores a mixture from a zero state, and computes the gradient of its weights. */
  default ChoiceGraph.Scored evaluateMixture(
      List<Double> mixture, RecurrentCell like, Minibatch minibatch) {
    throw new UnsupportedOperationException("the cells of this model cannot be mixed");
  }

  @Override
  void close();
}
