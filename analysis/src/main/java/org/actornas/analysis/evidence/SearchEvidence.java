package org.actornas.analysis.evidence;

import java.util.List;
import java.util.Optional;

/**
 * The data that the analysis reads from every finished run, whether it searched for cells or for
 * other architectures.
 */
public interface SearchEvidence {
  /**
   * The data common to all kinds of runs.
   *
   * @param id the name of the run
   * @param strategy the strategy name, such as {@code enas} (the paper's "unsupervised") or {@code
   *     enas-memory} (the paper's "supervised")
   * @param reconstruction the form and weight of the reconstruction loss, such as {@code nll x 1};
   *     empty if the strategy has no such loss
   */
  record Run(
      String id,
      String strategy,
      Optional<String> reconstruction,
      long seed,
      List<EpochPoint> epochs,
      Provenance provenance) {
    public Run {
      epochs = List.copyOf(epochs);
    }

    Run named(String name) {
      return new Run(name, strategy, reconstruction, seed, epochs, provenance);
    }
  }

  Run run();

  default String id() {
    return run().id();
  }

  default String strategy() {
    return run().strategy();
  }

  default Optional<String> reconstruction() {
    return run().reconstruction();
  }

  default long seed() {
    return run().seed();
  }

  default List<EpochPoint> epochs() {
    return run().epochs();
  }

  default Provenance provenance() {
    return run().provenance();
  }

  /** The strategy name, followed by the reconstruction loss if there is one. */
  default String label() {
    return strategy() + reconstruction().map(form -> " (" + form + ")").orElse("");
  }

  /** Whether a policy network has chosen the architectures. */
  default boolean hasPolicy() {
    return strategy().startsWith("enas");
  }

  default boolean isRandom() {
    return strategy().equals("random");
  }
}
