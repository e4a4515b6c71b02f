package org.actornas.languagemodel.cell;

import java.util.List;
import java.util.function.Consumer;
import org.actornas.languagemodel.form.Parts;
import org.actornas.languagemodel.ops.GraphScope;
import org.actornas.languagemodel.ops.Shard;
import org.actornas.tensorflow.Feeds;
import org.actornas.text.corpus.Minibatch;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.family.TType;

/**
 * A minibatch and its initial hidden state, as tensors.
 *
 * @param steps the number of time steps T, a scalar
 * @param tokens the ids of the input tokens, [T*B]
 * @param targets the ids of the tokens to predict, [T*B]
 * @param carry the initial hidden state h_0, [B, H]
 */
public record TextInput(
    WeightsShape shape,
    Operand<TInt32> steps,
    Operand<TInt32> tokens,
    Operand<TInt32> targets,
    Operand<TFloat32> carry,
    PartInputs parts) {

  /** Creates placeholders for a model. */
  public static TextInput create(GraphScope scope, WeightsShape shape) {
    return create(
        scope,
        shape,
        scope
            .tf()
            .placeholder(
                TFloat32.class, Placeholder.shape(Shape.of(Shape.UNKNOWN_SIZE, shape.state()))));
  }

  /** Creates placeholders for a model whose initial state is in the graph. */
  public static TextInput create(GraphScope scope, WeightsShape shape, Operand<TFloat32> carry) {
    Ops tf = scope.tf();
    return new TextInput(
        shape,
        tf.placeholder(TInt32.class, Placeholder.shape(Shape.scalar())),
        tf.placeholder(TInt32.class, Placeholder.shape(Shape.of(Shape.UNKNOWN_SIZE))),
        tf.placeholder(TInt32.class, Placeholder.shape(Shape.of(Shape.UNKNOWN_SIZE))),
        carry,
        PartInputs.create(scope, shape.parts()));
  }

  /** Returns an input that searches the text only once for all models that read a minibatch. */
  public TextInput remembering() {
    return new TextInput(shape, steps, tokens, targets, carry, parts.remembering());
  }

  /**
   * Checks that a state is a [B, H] matrix for the minibatch.
   *
   * @throws IllegalArgumentException if the minibatch is empty, or the state has the wrong size
   */
  public static void check(Minibatch minibatch, float[] state, int hidden) {
    if (minibatch.steps() < 1 || minibatch.batch() < 1) {
      throw new IllegalArgumentException("the minibatch is empty");
    }
    if (state.length != minibatch.batch() * hidden) {
      throw new IllegalArgumentException(
          "the state has %d values. %d streams need %d."
              .formatted(state.length, minibatch.batch(), minibatch.batch() * hidden));
    }
  }

  /**
   * Feeds one shard of a minibatch.
   *
   * @param state the hidden state before the whole minibatch, [B, H] row-major
   * @param used the parts of the graph that are turned on
   */
  public void feed(Feeds feeds, Shard shard, Minibatch minibatch, float[] state, Parts used) {
    prepare(shard, minibatch, used).accept(feeds);
    feeds.array(carry, Shape.of(shard.streams(), shape.state()), shard.rows(state));
  }

  /** Computes all that depends on the text alone. Returns the action that feeds it. */
  public Consumer<Feeds> prepare(Shard shard, Minibatch minibatch, Parts used) {
    return parts
        .prepare(shard, minibatch, used, shape.vocabulary())
        .andThen(
            feeds ->
                feeds
                    .scalar(steps, minibatch.steps())
                    .vector(tokens, shard.tokens(minibatch.inputs()))
                    .vector(targets, shard.tokens(minibatch.targets())));
  }

  /** Reshapes [T*B, columns] to [T, B, columns]. */
  public Operand<TFloat32> byStep(Ops tf, Operand<TFloat32> rows, int columns) {
    return tf.reshape(rows, tf.stack(List.of(steps, tf.constant(-1), tf.constant(columns))));
  }

  /** Reshapes [T, B, columns] to [T*B, columns]. */
  public static <T extends TType> Operand<T> rows(Ops tf, Operand<T> matrices, int columns) {
    return tf.reshape(matrices, tf.constant(new int[] {-1, columns}));
  }

  /** Converts [T*B, columns] to [B, T, columns]. */
  public Operand<TFloat32> byStream(Ops tf, Operand<TFloat32> rows, int columns) {
    return tf.linalg.transpose(byStep(tf, rows, columns), tf.array(1, 0, 2));
  }

  /**
   * Returns the input of one layer, whose state is a range of the columns. A size of -1 takes the
   * rest.
   */
  public TextInput ofLayer(Ops tf, int from, int size) {
    return new TextInput(
        shape,
        steps,
        tokens,
        targets,
        tf.slice(carry, tf.array(0, from), tf.array(-1, size)),
        parts);
  }
}
