package org.actornas.languagemodel.scan;

import org.tensorflow.Operand;
import org.tensorflow.op.Op;
import org.tensorflow.op.Ops;
import org.tensorflow.types.family.TType;

/** The values that several matrices of a loop's body have in all time steps. */
public interface Sequences<T extends TType> {
  /**
   * Copies the values of one matrix into a tensor, [T, rows, columns]. Time step 0 comes first,
   * even if the loop runs backward.
   */
  Operand<T> get(Ops tf, int matrix);

  /** An operation that runs once the loop has ended. */
  Op end();
}
