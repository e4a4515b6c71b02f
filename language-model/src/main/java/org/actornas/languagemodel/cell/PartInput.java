package org.actornas.languagemodel.cell;

import java.util.Optional;
import java.util.function.Consumer;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.ops.Mixture;
import org.actornas.languagemodel.ops.Shard;
import org.actornas.tensorflow.Feeds;
import org.actornas.text.corpus.Minibatch;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.family.TFloating;

/** The tensors that a part reads in one graph, and the layer that it builds from them. */
public interface PartInput {
  /**
   * Computes the values for one shard of a minibatch, on any thread. Returns the action that feeds
   * them.
   *
   * @param size the part's size in the model that is computed. With 0, the part must have no effect
   */
  Consumer<Feeds> prepare(Shard shard, Minibatch minibatch, int size, int vocabulary);

  /**
   * Builds the layer on the previous state, if the part has one.
   *
   * @param words x, [T*B, E]
   */
  default Optional<StateFactor> factor(
      Recurrence cell, CellWeights weights, TextInput text, Operand<TFloating> words) {
    return Optional.empty();
  }

  /**
   * Builds the layer on the prediction, if the part has one.
   *
   * @param outputs o, [T*B, H]
   * @param before the layer that gives the prediction so far, unless the softmax does
   */
  default Optional<Mixture> mixture(
      Ops tf,
      CellWeights weights,
      TextInput text,
      Operand<TFloat32> outputs,
      Optional<Mixture> before) {
    return Optional.empty();
  }
}
