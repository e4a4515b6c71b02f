package org.actornas.strategies.policy;

import java.util.List;
import org.actornas.tensorflow.Computation;
import org.tensorflow.Operand;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;

/**
 * The builder of the policy's operations, and how they run.
 *
 * @param isCompiled whether XLA compiles them
 */
record PolicyScope(Ops tf, boolean isCompiled) {
  /** A GPU computes so many rows as fast as one. */
  static final int COMPILED_ROWS = 128;

  PolicyScope named(String name) {
    return new PolicyScope(tf.withSubScope(name), isCompiled);
  }

  /** The rows that a batch of architectures takes. Padding spares the compiler most sizes. */
  int rowsFor(int architectures) {
    return isCompiled ? Math.ceilDiv(architectures, COMPILED_ROWS) * COMPILED_ROWS : architectures;
  }

  Computation computation(List<? extends Operand<?>> results, List<? extends Op> updates) {
    return Computation.of(tf, isCompiled, results, updates);
  }
}
