package org.actornas.deploy.folder;

import java.awt.image.BufferedImage;
import java.util.Optional;
import org.actornas.protocol.architecture.Architecture;

/** What a {@link Problem} adds to the summary, the page and the report. Each part is optional. */
public interface Presentation {
  /** The word for an architecture. */
  default String noun() {
    return "architecture";
  }

  /** Names the user's program that evaluates the architectures; empty if there is none. */
  default Optional<String> program() {
    return Optional.empty();
  }

  /**
   * Writes an architecture in a form. The form {@code svg} is its drawing.
   *
   * @return empty if the problem has no forms
   * @throws IllegalArgumentException if it has only others
   */
  default Optional<String> write(String form, Architecture architecture) {
    return Optional.empty();
  }

  /** Draws an architecture for TensorBoard. */
  default Optional<BufferedImage> picture(Architecture architecture) {
    return Optional.empty();
  }
}
