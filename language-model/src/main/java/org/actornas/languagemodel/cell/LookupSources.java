package org.actornas.languagemodel.cell;

import java.util.Optional;
import java.util.function.Consumer;
import org.actornas.languagemodel.ops.CellWeights;
import org.actornas.languagemodel.ops.Mixture;
import org.actornas.languagemodel.ops.Shard;
import org.actornas.tensorflow.Feeds;
import org.actornas.text.corpus.Minibatch;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * The {@link Successors} of a minibatch as tensors.
 *
 * @param tokens ids plus 1, and 0 for no token: [T*B, K]
 * @param features [T*B, K, F]
 * @param paddedTo the least number of matches that the tensors have room for
 */
record LookupSources(Operand<TInt32> tokens, Operand<TFloat32> features, int paddedTo)
    implements PartInput {
  @Override
  public Consumer<Feeds> prepare(Shard shard, Minibatch minibatch, int matches, int vocabulary) {
    int columns = Successors.offered(Math.max(matches, paddedTo));
    Successors found = new Successors(minibatch, shard, matches, vocabulary, columns);
    Shape shape = Shape.of((long) minibatch.steps() * shard.streams(), columns);
    return feeds ->
        feeds
            .array(tokens, shape, found.tokens)
            .array(features, shape.append(Successors.FEATURES), found.features);
  }

  @Override
  public Optional<Mixture> mixture(
      Ops tf,
      CellWeights weights,
      TextInput text,
      Operand<TFloat32> outputs,
      Optional<Mixture> before) {
    return Optional.of(new Lookup(tf, weights, text, this, outputs, before.map(Mixture::logMass)));
  }
}
