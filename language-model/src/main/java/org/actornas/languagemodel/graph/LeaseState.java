package org.actornas.languagemodel.graph;

import org.actornas.languagemodel.ops.Shard;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.ndarray.Shape;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.op.core.VarHandleOp;
import org.tensorflow.types.TBool;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.TFloat64;
import org.tensorflow.types.TInt32;
import org.tensorflow.types.family.TType;

/**
 * What the steps of a lease pass on: the hidden state, and the sums of their losses. It stays on
 * the device.
 */
public final class LeaseState {
  private final Session session;
  private final int width;
  private final Variable carry; // [B, width]
  private final Operand<? extends TType> sums; // of the losses, and of the dropped steps
  private final Operand<TFloat64> sumsValue;
  private final Op clearing;

  /**
   * The sums of some steps.
   *
   * @param loss the sum of the mean losses of those steps that were applied
   * @param dropped the number of steps that were not finite
   */
  public record Totals(double loss, int dropped) {}

  /**
   * Begins with zeros.
   *
   * @param width the most values that a stream carries in any architecture
   */
  LeaseState(Ops tf, Session session, int batch, int width) {
    this.session = session;
    this.width = width;
    this.carry = Variable.create(tf, "lease/carry", Shape.of(batch, width));
    this.sums = tf.varHandleOp(TFloat64.class, Shape.of(2), VarHandleOp.sharedName("lease/sums"));
    this.sumsValue = tf.readVariableOp(sums, TFloat64.class);
    this.clearing = tf.assignVariableOp(sums, tf.constant(new double[2]));
    begin(new float[0]);
  }

  /**
   * Sets the hidden state, [B, width] row-major, and clears the sums. An empty array means zeros.
   */
  public void begin(float[] state) {
    try (Feeds run = new Feeds(session).target(clearing)) {
      carry.write(run, checked(state));
    }
  }

  /** Sets the hidden state to zero, and keeps the sums. */
  public void forget() {
    try (Feeds run = new Feeds(session)) {
      carry.write(run, checked(new float[0]));
    }
  }

  private float[] checked(float[] state) {
    int size = Math.toIntExact(carry.shape().size());
    if (state.length != 0 && state.length != size) {
      throw new IllegalArgumentException(
          "the state has %d values. %d streams need %d."
              .formatted(state.length, carry.shape().get(0), size));
    }
    return state.length == 0 ? new float[size] : state;
  }

  /** Returns the hidden state, [B, width] row-major. It is zero after a dropped step. */
  public float[] carry() {
    try (Feeds run = new Feeds(session)) {
      return carry.read(run);
    }
  }

  /** Returns the sums since {@link #begin}. */
  public Totals totals() {
    try (Feeds run = new Feeds(session).fetch(sumsValue);
        Result result = run.run()) {
      TFloat64 values = (TFloat64) result.get(0);
      return new Totals(values.getDouble(0), (int) values.getDouble(1));
    }
  }

  /** The most values that a stream carries. */
  public int width() {
    return width;
  }

  /** Reads the first values of a shard's streams. */
  Operand<TFloat32> of(Ops tf, Shard shard, int columns) {
    return tf.slice(carry.value(), tf.array(shard.from(), 0), tf.array(shard.streams(), columns));
  }

  /** Stores the first values of all streams. The others become zero. */
  Op keep(Ops tf, Operand<TFloat32> state, int columns) {
    Operand<TInt32> padding = tf.constant(new int[][] {{0, 0}, {0, width - columns}});
    return tf.assignVariableOp(carry.handle(), tf.pad(state, padding, tf.constant(0f)));
  }

  /** Adds a step to the sums. Both arguments are scalars. */
  Op count(Ops tf, Operand<TFloat32> loss, Operand<TBool> applied) {
    Operand<TFloat32> terms =
        tf.select(applied, tf.math.mul(loss, tf.array(1f, 0f)), tf.array(0f, 1f));
    return tf.assignAddVariableOp(sums, tf.dtypes.cast(terms, TFloat64.class));
  }
}
