package org.actornas.strategies.policy;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.tensorflow.Feeds;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.Placeholder;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TInt32;

/**
 * The inputs of {@link TeacherForcing}: R architectures of D decisions.
 *
 * @param inputs the index of the embedding row that the LSTM reads at each step, [D, R]
 * @param decisions the choice that was made at each step, [D, R]
 * @param weights the weight 1 / R of each architecture in a mean, [R]
 */
record PolicyBatch(
    DecisionLayout layout,
    Placeholder<TInt32> inputs,
    Placeholder<TInt32> decisions,
    Placeholder<TFloat32> weights) {

  /** Adds the placeholders to the graph. */
  static PolicyBatch add(Ops tf, DecisionLayout layout) {
    Placeholder.Options matrix =
        Placeholder.shape(Shape.of(layout.decisions(), Shape.UNKNOWN_SIZE));
    Placeholder.Options vector = Placeholder.shape(Shape.of(Shape.UNKNOWN_SIZE));
    return new PolicyBatch(
        layout,
        tf.placeholder(TInt32.class, matrix),
        tf.placeholder(TInt32.class, matrix),
        tf.placeholder(TFloat32.class, vector));
  }

  /**
   * Feeds some architectures to a run.
   *
   * @param count the number of rows. Those beyond the architectures have the weight 0
   * @param among the number of architectures in the mean, of which these may be a shard
   */
  void feed(Feeds run, List<Architecture> architectures, int count, int among) {
    List<Architecture> rows = new ArrayList<>(architectures);
    rows.addAll(
        Collections.nCopies(count - rows.size(), Architecture.of(new int[layout.decisions()])));
    int[] decisionsOf = layout.decisionsOf(rows);
    float[] shares = new float[count];
    Arrays.fill(shares, 0, architectures.size(), 1f / among);

    Shape matrix = Shape.of(layout.decisions(), count);
    run.array(inputs, matrix, layout.inputsOf(decisionsOf, count))
        .array(decisions, matrix, decisionsOf)
        .array(weights, Shape.of(count), shares);
  }
}
