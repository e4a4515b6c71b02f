package org.actornas.api;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * The result of a search.
 *
 * @param folder the folder of the run, which {@code nas show}, {@code nas web} and {@code nas
 *     report} can read
 * @param isComplete false if the search was stopped. Start a new search in the same folder to
 *     resume
 * @param ranked the ten best architectures, the best first. Repeats count by their mean, and an
 *     architecture that was stopped early comes after all complete ones
 */
public record SearchResult(Path folder, boolean isComplete, List<Event.Evaluated> ranked) {
  public SearchResult {
    ranked = List.copyOf(ranked);
  }

  /** The best architecture; empty if none has a reward. */
  public Optional<Event.Evaluated> best() {
    return ranked.stream().findFirst();
  }
}
