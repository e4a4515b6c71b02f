package org.actornas.recurrent.cell;

import java.util.Optional;
import org.actornas.recurrent.corpus.Minibatch;
import org.actornas.recurrent.form.Parts;
import org.actornas.tensorflow.Feeds;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.types.TFloat32;

/**
 * The tensors that the parts read. Shared weights have all parts in their graph, and these tensors
 * turn off the ones that an architecture lacks.
 *
 * @param steepness the factor of the {@link InputGate}, a scalar. With 0, all gates are 1
 * @param sources what {@link Copying} can take
 */
public record PartInputs(Optional<Operand<TFloat32>> steepness, Optional<CopySources> sources) {
  /** Creates placeholders for the parts of a graph. */
  static PartInputs create(Ops tf, Parts parts) {
    return new PartInputs(
        parts.gate()
            ? Optional.of(tf.placeholder(TFloat32.class, Placeholder.shape(Shape.scalar())))
            : Optional.empty(),
        parts.copies() ? Optional.of(CopySources.create(tf)) : Optional.empty());
  }

  void feed(Feeds feeds, Shard shard, Minibatch minibatch, Parts used, int vocabulary) {
    steepness.ifPresent(factor -> feeds.scalar(factor, used.gate() ? InputGate.STEEPNESS : 0));
    sources.ifPresent(
        tensors ->
            tensors.feed(
                feeds,
                new Matches(minibatch, shard, used.window(), vocabulary),
                shard.streams(),
                minibatch.steps()));
  }
}
