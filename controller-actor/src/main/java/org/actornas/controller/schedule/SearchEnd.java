package org.actornas.controller.schedule;

import java.util.List;
import java.util.Optional;
import org.actornas.controller.finals.TrainedModels;
import org.actornas.controller.task.Subject;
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
  record Failed(String reason) implements SearchEnd {

    /** The end of a search whose final candidates have all failed. */
    static Failed diverged(List<Trial> candidates, Subject subject) {
      String failure =
          candidates.stream()
              .map(trial -> trial.result().failure())
              .filter(text -> !text.isEmpty())
              .findFirst()
              .map(text -> text.replaceFirst("\\.?$", ". "))
              .orElse("");
      if (candidates.stream().allMatch(trial -> trial.result().isInvalid())) {
        return new Failed(
            "none of the %d final candidates can run. %s"
                .formatted(candidates.size(), failure)
                .strip());
      }
      return new Failed(
          "the search diverged: none of its %d final candidates has a finite %s. %s%s"
              .formatted(
                  candidates.size(),
                  subject.objectives().main().name(),
                  failure,
                  subject.resultRules().ifDiverged().sentence()));
    }
  }
}
