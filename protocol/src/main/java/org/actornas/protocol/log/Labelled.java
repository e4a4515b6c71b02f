package org.actornas.protocol.log;

import java.util.Locale;

/** An enum whose constants have user-facing names. */
public interface Labelled {
  /** The user-facing name, such as {@code no-gain} for {@code NO_GAIN}. */
  default String label() {
    return labelOf((Enum<?>) this);
  }

  /** Returns the user-facing name of any enum constant. */
  static String labelOf(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
