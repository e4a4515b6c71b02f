package org.actornas.controller.schedule;

import java.util.List;
import java.util.Optional;
import org.actornas.controller.finals.TrainedModels;
import org.actornas.protocol.trial.Trial;

/** How a search ended. */
public sealed interface SearchEnd {

  /**
   * All epochs are done and all candidates are scored.
   *
   * @param best the result of the search, unless the finals have a winner
   * @param candidates the scored candidates; empty if a program evaluates the architectures
   */
  record Completed(Trial best, List<Trial> candidates, Optional<TrainedModels> finals)
      implements SearchEnd {
    public Completed {
      candidates = List.copyOf(candidates);
    }
  }

  /**
   * The user stopped the search.
   *
   * @param best the best architecture so far; empty if no evaluation has succeeded
   * @param candidates the candidates that were scored before the stop
   */
  record Stopped(String reason, Optional<Trial> best, List<Trial> candidates) implements SearchEnd {
    public Stopped {
      candidates = List.copyOf(candidates);
    }
  }

  /** The search cannot continue. */
  record Failed(String reason) implements SearchEnd {}
}
