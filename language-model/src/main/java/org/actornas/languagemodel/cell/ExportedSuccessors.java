package org.actornas.languagemodel.cell;

import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.actornas.text.corpus.TextIndex;
import org.tensorflow.Operand;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.ndarray.buffer.DataBuffers;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Gather;
import org.tensorflow.op.core.Stack;
import org.tensorflow.op.nn.TopK;
import org.tensorflow.types.TBool;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.TInt64;
import org.tensorflow.types.family.TType;

/**
 * Finds the {@link Successors} in an exported graph, which has the index as constants. N is the
 * number of inputs, T*B, and M the number of matches. All counts are so small that floats hold them
 * exactly.
 */
final class ExportedSuccessors {
  private final Ops tf;
  private final int entries;
  private final int vocabulary;
  private final Operand<TInt32> text;
  private final Operand<TInt32> order;
  private final Operand<TInt32> back; // 0 to CONTEXT - 1
  private final Operand<TFloat32> contexts; // the latest token first, [N, 1, CONTEXT]

  /**
   * @param latest the remembered tokens and the inputs, as ids plus 1: [B, CONTEXT-1+T]
   * @param steps T, a scalar
   */
  ExportedSuccessors(Ops tf, TextIndex index, Operand<TFloat32> latest, Operand<TInt32> steps) {
    this.tf = tf;
    this.entries = index.order().length;
    this.vocabulary = index.vocabulary();
    this.text = constant(LookupPart.TEXT, index.text());
    this.order = constant(LookupPart.ORDER, index.order());
    this.back = tf.constant(IntStream.range(0, TextIndex.CONTEXT).toArray());
    Operand<TInt32> ends =
        tf.math.add(
            tf.range(tf.constant(0), steps, tf.constant(1)), tf.constant(TextIndex.CONTEXT - 1));
    Operand<TFloat32> byStream = tf.gather(latest, tf.math.sub(column(ends), back), tf.constant(1));
    this.contexts =
        tf.reshape(
            tf.math.sub(tf.linalg.transpose(byStream, tf.array(1, 0, 2)), tf.constant(1f)),
            tf.array(-1, 1, TextIndex.CONTEXT));
  }

  private Operand<TInt32> constant(String name, int[] values) {
    return tf.withName(name).constant(Shape.of(values.length), DataBuffers.of(values, true, false));
  }

  LookupSources find(int matches) {
    Operand<TInt32> ranks =
        tf.math.add(rank(), tf.constant(IntStream.range(-(matches / 2), matches / 2).toArray()));
    Operand<TFloat32> exists = number(tf.math.equal(ranks, clamped(ranks)));
    Operand<TInt32> places = places(ranks);
    Operand<TFloat32> reaches = // whether a match has at least each length, [N, M, CONTEXT]
        tf.math.mul(
            tf.math.cumprod(
                tf.math.sub(tf.constant(1f), tf.math.abs(compared(places))), tf.constant(2)),
            column(exists));
    return offer(
        tf.gather(text, tf.math.add(places, tf.constant(1)), tf.constant(0)),
        tf.reduceSum(reaches, tf.constant(2)),
        tf.math.maximum(tf.reduceSum(reaches, tf.constant(1)), tf.constant(1f)),
        Math.min(vocabulary, Successors.offered(matches)));
  }

  /** Counts the lower contexts by a binary search, [N, 1]. */
  private Operand<TInt32> rank() {
    float[] halves = new float[TextIndex.CONTEXT]; // each token outweighs all earlier ones
    IntStream.range(0, halves.length).forEach(i -> halves[i] = Math.scalb(1f, -i));
    Operand<TInt32> rank = tf.constant(new int[1][1]);
    for (int step = Integer.highestOneBit(entries); step > 0; step /= 2) {
      Operand<TInt32> last = tf.math.add(rank, tf.constant(step - 1));
      Operand<TFloat32> side =
          tf.reduceSum(tf.math.mul(compared(places(last)), tf.constant(halves)), tf.constant(2));
      Operand<TBool> isLower =
          tf.math.logicalAnd(
              tf.math.less(side, tf.constant(0f)), tf.math.less(last, tf.constant(entries)));
      rank = tf.select(isLower, tf.math.add(last, tf.constant(1)), rank);
    }
    return rank;
  }

  private Operand<TInt32> clamped(Operand<TInt32> ranks) {
    return tf.math.maximum(tf.math.minimum(ranks, tf.constant(entries - 1)), tf.constant(0));
  }

  private Operand<TInt32> places(Operand<TInt32> ranks) {
    return tf.gather(order, clamped(ranks), tf.constant(0));
  }

  /** Compares the contexts of some places with the input's, as -1, 0 or 1 for each token. */
  private Operand<TFloat32> compared(Operand<TInt32> places) {
    Operand<TInt32> all = tf.math.maximum(tf.math.sub(column(places), back), tf.constant(0));
    return tf.math.sign(tf.math.sub(number(tf.gather(text, all, tf.constant(0))), contexts));
  }

  /**
   * @param after the token after each match, [N, M]
   * @param lengths 0 for a neighbour that is no match, [N, M]
   * @param asLong the number of matches with at least each length from 1, [N, CONTEXT]
   */
  private LookupSources offer(
      Operand<TInt32> after, Operand<TFloat32> lengths, Operand<TFloat32> asLong, int offered) {
    Operand<TFloat32> top = tf.reduceMax(lengths, tf.constant(1));
    Operand<TInt32> size = tf.math.mul(tf.size(top), tf.constant(vocabulary));
    Operand<TInt32> cells =
        tf.math.add(column(tf.range(tf.constant(0), size, tf.constant(vocabulary))), after);
    Operand<TFloat32> whole = tf.constant(1f * Successors.WHOLE_VOTE);
    Operand<TFloat32> vote =
        tf.math.mul(tf.math.floorDiv(whole, ofLength(asLong, lengths)), tf.math.sign(lengths));
    Operand<TFloat32> weights = byToken(tf.math.unsortedSegmentSum(vote, cells, size));
    Operand<TFloat32> counts =
        byToken(tf.math.unsortedSegmentSum(tf.math.sign(lengths), cells, size));
    Operand<TInt64> ranks =
        tf.math.add(
            tf.math.mul(tf.dtypes.cast(weights, TInt64.class), tf.constant((long) vocabulary)),
            tf.constant(LongStream.range(0, vocabulary).toArray()));
    Operand<TInt32> tokens = tf.nn.topK(ranks, tf.constant(offered), new TopK.Options[0]).indices();
    Operand<TFloat32> weight = taken(weights, tokens);
    Operand<TFloat32> votes = taken(counts, tokens);
    Operand<TFloat32> length =
        taken(byToken(tf.math.unsortedSegmentMax(lengths, cells, size)), tokens);
    Operand<TFloat32> variety =
        tf.math.sub(
            log(tf.reduceSum(tf.math.sign(counts), tf.constant(1))),
            log(tf.reduceSum(counts, tf.constant(1))));
    List<Operand<TFloat32>> features =
        List.of(
            tf.math.sign(votes),
            tf.math.sub(log(weight), log(tf.constant(Successors.WHOLE_VOTE / 8f))),
            log(votes),
            log(length),
            tf.math.sign(log(length)),
            tf.math.sub(column(log(top)), log(length)),
            tf.math.sub(log(ofLength(asLong, length)), tf.constant(2f)),
            tf.math.sign(log(votes)),
            tf.math.mul(column(variety), tf.math.sign(votes)),
            tf.math.div(weight, whole));
    return new LookupSources(
        tf.select(
            tf.math.greater(votes, tf.constant(0f)),
            tf.math.add(tokens, tf.constant(1)),
            tf.constant(0)),
        tf.stack(features, Stack.axis(2L)),
        0);
  }

  private Operand<TFloat32> ofLength(Operand<TFloat32> table, Operand<TFloat32> lengths) {
    return taken(
        table, tf.dtypes.cast(tf.nn.relu(tf.math.sub(lengths, tf.constant(1f))), TInt32.class));
  }

  /** Takes some columns of each row. */
  private Operand<TFloat32> taken(Operand<TFloat32> table, Operand<TInt32> columns) {
    return tf.gather(table, columns, tf.constant(1), Gather.batchDims(1L));
  }

  private Operand<TFloat32> byToken(Operand<TFloat32> cells) {
    return TextInput.rows(tf, cells, vocabulary);
  }

  /** A count of 0 belongs to a missing token, and has the logarithm 0. */
  private Operand<TFloat32> log(Operand<TFloat32> counts) {
    return tf.math.log(tf.math.maximum(counts, tf.constant(1f)));
  }

  private <T extends TType> Operand<T> column(Operand<T> tensor) {
    return tf.expandDims(tensor, tf.constant(-1));
  }

  private Operand<TFloat32> number(Operand<?> tensor) {
    return tf.dtypes.cast(tensor, TFloat32.class);
  }
}
