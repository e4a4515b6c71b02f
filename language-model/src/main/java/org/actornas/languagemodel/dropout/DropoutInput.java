package org.actornas.languagemodel.dropout;

import org.actornas.languagemodel.cell.WeightsShape;
import org.actornas.languagemodel.ops.Shard;
import org.actornas.tensorflow.Feeds;
import org.actornas.text.corpus.Minibatch;
import org.jspecify.annotations.Nullable;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.types.TFloat32;

/**
 * The dropout masks of a {@link Shard} as tensors. A mask is null if its dropout rate is zero. In
 * evaluation, all masks are null.
 *
 * @param words the word dropout mask of each token, [T*B, 1]
 * @param input the mask for the cell's input, [B, E]
 * @param state the mask for the previous hidden state, [B, H]
 * @param output the mask for the cell's output, [B, H]
 */
public record DropoutInput(
    @Nullable Operand<TFloat32> words,
    @Nullable Operand<TFloat32> input,
    @Nullable Operand<TFloat32> state,
    @Nullable Operand<TFloat32> output) {

  public static final DropoutInput NONE = new DropoutInput(null, null, null, null);

  public static DropoutInput create(Ops tf, Dropouts rates, WeightsShape shape) {
    return new DropoutInput(
        rates.embedding() == 0 ? null : placeholder(tf, 1),
        rates.input() == 0 ? null : placeholder(tf, shape.embedding()),
        rates.state() == 0 ? null : placeholder(tf, shape.hidden()),
        rates.output() == 0 ? null : placeholder(tf, shape.hidden()));
  }

  private static Operand<TFloat32> placeholder(Ops tf, int columns) {
    return tf.placeholder(TFloat32.class, Placeholder.shape(Shape.of(Shape.UNKNOWN_SIZE, columns)));
  }

  /** Feeds one shard's part of the masks of a minibatch. All shards drop the same words. */
  public void feed(Feeds feeds, Shard shard, Minibatch minibatch, DropoutMasks masks) {
    if (words != null) {
      feed(feeds, words, masks.wordsAt(shard.tokens(minibatch.inputs())));
    }
    feed(feeds, input, shard.rows(masks.input()));
    feed(feeds, state, shard.rows(masks.state()));
    feed(feeds, output, shard.rows(masks.output()));
  }

  private static void feed(Feeds feeds, @Nullable Operand<TFloat32> placeholder, float[] mask) {
    if (placeholder != null) {
      long columns = placeholder.shape().get(1);
      feeds.array(placeholder, Shape.of(mask.length / columns, columns), mask);
    }
  }

  /** {@code value * mask}, or the value itself if there is no mask. */
  public static Operand<TFloat32> apply(
      Ops tf, Operand<TFloat32> value, @Nullable Operand<TFloat32> mask) {
    return mask == null ? value : tf.math.mul(value, mask);
  }
}
