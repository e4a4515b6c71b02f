package org.actornas.languagemodel.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.actornas.languagemodel.graph.DeviceModel;
import org.actornas.protocol.weights.BlockName;
import org.actornas.tensorflow.Feeds;
import org.actornas.tensorflow.Variable;
import org.tensorflow.Operand;
import org.tensorflow.Result;
import org.tensorflow.Session;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TBfloat16;
import org.tensorflow.types.TFloat32;

/**
 * Computes on the device how training has changed the shared weights. It keeps a second copy of
 * them there, so that only the change travels to the host, and nothing travels back.
 */
public final class DeviceDeltas {
  private final Session session;
  private final BlockVariables weights;
  private final BlockVariables base;
  private final Map<BlockName, BlockOps> blocks = new HashMap<>();

  /**
   * @param mark copies the block to its base
   * @param advance sets the block to {@code base + delta}
   */
  private record BlockOps(Op mark, Operand<TFloat32> delta, Operand<TFloat32> packed, Op advance) {}

  /** Doubles the memory that the weights take. */
  DeviceDeltas(DeviceModel model, BlockVariables weights) {
    Ops tf = model.scope().named("deltas").tf();
    this.session = model.session();
    this.weights = weights;
    this.base = weights.like(model, "base");
    // All edges share a variable. They also share operations, since each new run takes long to
    // plan.
    Map<Variable, BlockOps> built = new HashMap<>();
    for (BlockName block : weights.names()) {
      blocks.put(block, built.computeIfAbsent(weights.variable(block), _ -> build(tf, block)));
    }
    base.clear();
  }

  private BlockOps build(Ops tf, BlockName block) {
    Variable now = weights.variable(block);
    Operand<TFloat32> before = base.variable(block).value();
    Operand<TFloat32> delta = tf.math.sub(now.value(), before);
    return new BlockOps(
        base.assign(tf, block, now.value()),
        delta,
        pack(tf, delta, now.shape().size()),
        weights.assign(tf, block, tf.math.add(before, delta)));
  }

  /** Packs as {@code Bfloat16} does, with the first number of a pair in the upper 16 bits. */
  private static Operand<TFloat32> pack(Ops tf, Operand<TFloat32> values, long size) {
    Operand<TFloat32> even = tf.reshape(values, tf.array(-1));
    if (size % 2 == 1) {
      even = tf.concat(List.of(even, tf.array(0f)), tf.constant(0));
    }
    Operand<TFloat32> pairs = tf.reverse(tf.reshape(even, tf.array(-1, 2)), tf.array(1));
    return tf.bitcast(tf.dtypes.cast(pairs, TBfloat16.class), TFloat32.class);
  }

  /** Makes the current values of a block its base. */
  public void mark(BlockName block) {
    try (Feeds run = run(block)) {
      run.target(operations(block).mark()).run().close();
    }
  }

  /**
   * Returns a block minus its base.
   *
   * @param inRound whether to pack the result. Otherwise the block becomes {@code base + delta}, as
   *     in the store
   */
  public float[] take(BlockName block, boolean inRound) {
    BlockOps ops = operations(block);
    try (Feeds run = run(block);
        Result result =
            (inRound ? run.fetch(ops.packed()) : run.fetch(ops.delta()).target(ops.advance()))
                .run()) {
      return Feeds.array(result, 0);
    }
  }

  private BlockOps operations(BlockName block) {
    return Objects.requireNonNull(blocks.get(block));
  }

  private Feeds run(BlockName block) {
    return base.select(weights.select(new Feeds(session), block), block);
  }
}
