package org.actornas.controller.search;

import java.util.Optional;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.plan.SearchSettings;

/** Decides with which result a search ends. */
final class Endings {
  /** The search fails after this many failed program evaluations, unless one has succeeded. */
  private static final int HOPELESS = 10;

  private final SearchSettings settings;
  private final SearchState state;

  /** The number of policy updates before this process resumed the search. */
  private final long earlierUpdates;

  Endings(SearchSettings settings, SearchState state) {
    this.settings = settings;
    this.state = state;
    this.earlierUpdates = state.updatesInSearch();
  }

  /** Gives up a search whose program always fails; empty while there is hope. */
  Optional<SearchEnd> hopeless() {
    int perStep = settings.controller().architecturesPerStep();
    long updates = state.updatesInSearch();
    return settings.usesSharedWeights()
            || (updates - earlierUpdates) * perStep < HOPELESS
            || best().isPresent()
        ? Optional.empty()
        : Optional.of(
            new SearchEnd.Failed(
                "the program failed for each of the first %d architectures"
                    .formatted(updates * perStep)));
  }

  /** The end of a search that has nothing left to do. */
  SearchEnd finished() {
    if (best().isPresent()) {
      return new SearchEnd.Completed(best().get(), state.scored(), state.finalsResult());
    }
    return new SearchEnd.Failed(
        settings.usesSharedWeights()
            ? "the search diverged: none of its %d candidates has a finite %s. %s"
                .formatted(state.scored().size(), state.objectives().main().name(), advice())
            : "the program failed for every architecture. Correct it, and start a new search or resume this one with more epochs or a larger budget. Another command or other objectives need a new search");
  }

  private String advice() {
    String failure =
        state.scored().stream()
            .map(trial -> trial.result().failure())
            .filter(text -> !text.isEmpty())
            .findFirst()
            .map(text -> text.replaceFirst("\\.?$", ". "))
            .orElse("");
    return failure + SearchHealth.remedy(state.objectives()).sentence();
  }

  /** The end of a search that the user stops. */
  SearchEnd stopped(String reason) {
    return new SearchEnd.Stopped(reason, best(), state.scored());
  }

  private Optional<Trial> best() {
    return state.best().filter(state.objectives()::succeeded);
  }
}
