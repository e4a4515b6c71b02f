package org.actornas.languagemodel.scan;

import org.actornas.languagemodel.ops.Factors;
import org.actornas.languagemodel.ops.GraphScope;
import org.jspecify.annotations.Nullable;
import org.tensorflow.Operand;
import org.tensorflow.op.Ops;
import org.tensorflow.types.TFloat32;
import org.tensorflow.types.family.TFloating;
import org.tensorflow.types.family.TType;

/** The body of a loop over the time steps. */
public interface TimeStep {
  /** Returns the builder that adds operations to the body. */
  Ops tf();

  /** Makes a tensor from outside the loop available in each iteration. */
  <T extends TType> Operand<T> invariant(Operand<T> tensor);

  /** Returns the current time step's slice of a tensor from outside the loop, [T, ...]. */
  Operand<TFloat32> current(Operand<TFloat32> sequence);

  /** The scope of the loop. */
  GraphScope scope();

  /** Multiplies a tensor of the body by a mask from outside the loop, if there is one. */
  default Operand<TFloat32> masked(Operand<TFloat32> value, @Nullable Operand<TFloat32> mask) {
    return mask == null ? value : tf().math.mul(value, invariant(mask));
  }

  /** Converts a tensor of the body to a factor of matrix products. */
  default Operand<TFloating> factor(Operand<TFloat32> tensor) {
    return Factors.of(tf(), scope().precision(), tensor);
  }
}
