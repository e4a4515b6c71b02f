package org.actornas.search.simulation;

import java.util.Locale;

/** Thrown when a simulation violates an invariant. */
final class InvariantViolation extends AssertionError {
  private static final long serialVersionUID = 1;

  InvariantViolation(String what) {
    super(what);
  }

  /** Throws the error unless a condition holds. */
  @SuppressWarnings("AnnotateFormatMethod") // the annotation is not on the class path
  static void unless(boolean holds, String format, Object... values) {
    if (!holds) {
      throw new InvariantViolation(String.format(Locale.ROOT, format, values));
    }
  }
}
