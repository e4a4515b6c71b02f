package org.actornas.controller.core;

import java.util.Optional;
import java.util.function.Function;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.architecture.SearchSpace;

/**
 * Names architectures in the log as people do.
 *
 * @param notation writes an architecture in one line; empty if people read its choices instead
 */
public record ModelNames(SearchSpace space, Optional<Function<Architecture, String>> notation) {
  String of(Architecture architecture) {
    return notation.orElse(space::json).apply(architecture);
  }

  /** Returns the names for architectures that have the bin of each range in place of a number. */
  ModelNames binned() {
    return new ModelNames(space.binned(), notation);
  }
}
