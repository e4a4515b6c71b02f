package org.actornas.languagemodel.model;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.actornas.languagemodel.form.RecurrentCell;
import org.actornas.languagemodel.graph.ChoiceGraph;
import org.actornas.languagemodel.graph.LeaseState;
import org.actornas.languagemodel.graph.MinibatchScore;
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

  /** Compiles a step of training and an evaluation, and leaves the weights undefined. */
  default void warmUp(Minibatch trained, Minibatch scored) {}

  /** Returns the hidden state and the sums of the lease. */
  LeaseState state();

  /** Begins a lease of training with a cursor's carry, which is empty at first. */
  default void resume(float[] carry) {
    state().begin(carry);
  }

  /** Ends a lease of training, and returns the cursor's carry. */
  default float[] suspend() {
    return state().carry();
  }

  /** Lets only the first nodes of each cell count from now on, if the depth is no decision. */
  default void limitDepth(int nodes) {}

  /** Names the step that will follow the next one, so that a GPU need not wait for its matches. */
  default void announce(RecurrentCell cell, Supplier<Minibatch> minibatch) {}

  /**
   * Takes a step of a lease. Its result stays on the device, in the {@link #state}.
   *
   * @param counter a number that seeds the dropout masks. It must be different for each step of a
   *     run
   */
  void enqueue(RecurrentCell cell, Minibatch minibatch, float learningRate, long counter);

  /**
   * Scores a minibatch of any size, without dropout.
   *
   * @param carry the hidden state before it, as a row-major matrix with one row per stream
   */
  MinibatchScore evaluate(RecurrentCell cell, Minibatch minibatch, float[] carry);

  /** The most cells that one call scores. */
  default int cellsAtOnce() {
    return 1;
  }

  /** Scores at most {@link #cellsAtOnce} cells on one minibatch, each from its own state. */
  default List<MinibatchScore> evaluate(
      List<RecurrentCell> cells, Minibatch minibatch, List<float[]> carries) {
    return IntStream.range(0, cells.size())
        .mapToObj(i -> evaluate(cells.get(i), minibatch, carries.get(i)))
        .toList();
  }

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
  default void enqueueMixture(
      List<Double> mixture,
      RecurrentCell like,
      Minibatch minibatch,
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
