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
import org.tensorflow.ndarray.index.Indices;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Gather;
import org.tensorflow.op.nn.TopK;
import org.tensorflow.types.TBool;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * The {@link Matches} of a minibatch as tensors.
 *
 * @param recent the last tokens before the minibatch and its inputs, [B, R-1+T]
 * @param tokens the matches of each input, [B, T, M]
 * @param kinds their patterns and distances, [B, T, M]
 * @param withoutWindow 1 for each stream that has no window, [B, 1, 1]; empty if all have one
 * @param links what the search of one minibatch leaves for the next
 */
record CopySources(
    Operand<TInt32> recent,
    Operand<TInt32> tokens,
    Operand<TInt32> kinds,
    Optional<Operand<TFloat32>> withoutWindow,
    LinkedText.Cache links)
    implements PartInput {
  static CopySources create(Ops tf) {
    return new CopySources(
        tf.placeholder(TInt32.class),
        tf.placeholder(TInt32.class),
        tf.placeholder(TInt32.class),
        Optional.of(tf.placeholder(TFloat32.class)),
        new LinkedText.Cache());
  }

  @Override
  public Consumer<Feeds> prepare(Shard shard, Minibatch minibatch, int window, int vocabulary) {
    Matches found = new Matches(minibatch, shard, window, vocabulary, links);
    int streams = shard.streams();
    Shape ofMatches = Shape.of(streams, minibatch.steps(), Copying.MATCHES);
    float[] hidden = new float[streams];
    for (int row = 0; row < streams; row++) {
      hidden[row] = minibatch.withoutWindow().get(shard.from() + row) ? 1 : 0;
    }
    return feeds ->
        feeds
            .array(withoutWindow.orElseThrow(), Shape.of(streams, 1, 1), hidden)
            .array(recent, Shape.of(streams, found.recent.length / streams), found.recent)
            .array(tokens, ofMatches, found.tokens)
            .array(kinds, ofMatches, found.kinds);
  }

  @Override
  public Optional<Mixture> mixture(
      Ops tf,
      CellWeights weights,
      TextInput text,
      Operand<TFloat32> outputs,
      Optional<Mixture> before) {
    return Optional.of(new Copying(tf, weights, text, this, outputs));
  }

  /**
   * Finds the sources in the graph, by comparing each input with its whole window. All numbers are
   * whole, and so small that floats hold them exactly.
   *
   * @param text the remembered tokens and the inputs, as ids plus 1: [B, K+T]
   * @param steps T, a scalar
   */
  static CopySources inGraph(Ops tf, Operand<TFloat32> text, Operand<TInt32> steps, int window) {
    int before = Matches.before(window);
    int context = Matches.CONTEXT - 1;
    // row t and column i compare the input t with the context before the token 8 + i of the text
    Operand<TFloat32> patterns = patterns(tf, text, before - context);
    Operand<TFloat32> distances = Copying.distances(tf, steps, before - context); // [T, K-8+T]
    Operand<TBool> counts =
        tf.math.logicalAnd(
            tf.math.greaterEqual(patterns, tf.constant(1f * (1 << (context - 1)))),
            Copying.within(tf, distances, window));
    Operand<TFloat32> span = tf.constant(window + 1f);
    Operand<TFloat32> ranks =
        tf.select(
            counts,
            tf.math.add(tf.math.mul(patterns, span), tf.math.sub(span, distances)),
            tf.constant(0f));
    TopK<TFloat32, TInt32> best =
        tf.nn.topK(ranks, tf.constant(Copying.MATCHES), new TopK.Options[0]);
    Operand<TFloat32> rest = tf.math.floorMod(best.values(), span);
    Operand<TFloat32> pattern = tf.math.round(tf.math.div(tf.math.sub(best.values(), rest), span));
    Operand<TFloat32> kinds = tf.math.mul(pattern, tf.constant(1f * Matches.OCTAVES));
    for (int least = 2; least <= window; least *= 2) {
      kinds =
          tf.math.add(
              kinds,
              number(tf, tf.math.greaterEqual(tf.math.sub(span, rest), tf.constant(1f * least))));
    }
    Operand<TFloat32> exists = tf.math.sign(best.values());
    Operand<TFloat32> tokens =
        tf.gather(
            from(tf, text, Matches.CONTEXT), best.indices(), tf.constant(1), Gather.batchDims(1L));
    return new CopySources(
        whole(tf, from(tf, text, before + 1 - Copying.RECENT)),
        whole(tf, tf.math.mul(tokens, exists)),
        whole(tf, tf.math.mul(kinds, exists)),
        Optional.empty(),
        new LinkedText.Cache());
  }

  /** Compares single tokens, and then joins the bits of neighbours into patterns of 2, 4 and 8. */
  private static Operand<TFloat32> patterns(Ops tf, Operand<TFloat32> text, int firstCompared) {
    Operand<TFloat32> late = from(tf, text, firstCompared);
    // the place of a missing token agrees with none
    Operand<TFloat32> early =
        tf.stridedSlice(
            tf.math.add(text, tf.math.sub(tf.math.sign(text), tf.constant(1f))),
            Indices.all(),
            Indices.newAxis(),
            Indices.sliceTo(-1));
    Operand<TFloat32> bits = number(tf, tf.math.equal(tf.expandDims(late, tf.constant(2)), early));
    for (int width = 1; width < Matches.CONTEXT; width *= 2) {
      Operand<TFloat32> high =
          tf.stridedSlice(bits, Indices.all(), Indices.sliceFrom(width), Indices.sliceFrom(width));
      Operand<TFloat32> low =
          tf.stridedSlice(bits, Indices.all(), Indices.sliceTo(-width), Indices.sliceTo(-width));
      bits = tf.math.add(tf.math.mul(high, tf.constant(1f * (1 << width))), low);
    }
    return bits;
  }

  private static Operand<TFloat32> from(Ops tf, Operand<TFloat32> text, int column) {
    return tf.slice(text, tf.array(0, column), tf.array(-1, -1));
  }

  private static Operand<TFloat32> number(Ops tf, Operand<TBool> holds) {
    return tf.dtypes.cast(holds, TFloat32.class);
  }

  private static Operand<TInt32> whole(Ops tf, Operand<TFloat32> numbers) {
    return tf.dtypes.cast(numbers, TInt32.class);
  }
}
