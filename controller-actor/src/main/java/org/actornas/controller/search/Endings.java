package org.actornas.controller.search;

import java.util.List;
import java.util.Optional;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.SearchSettings;

/** Decides with which result a search ends. */
final class Endings {
  /** The search fails after this many failed program evaluations, unless one has succeeded. */
  private static final int HOPELESS = 10;

  /**
   * A search with no limit on its trials fails after this many invalid ones, unless one has
   * succeeded.
   */
  private static final int MOST_INVALID = 200;

  private final SearchSettings settings;
  private final SearchState state;

  /** The number of policy updates before this process resumed the search. */
  private final long earlierUpdates;

  /** The number of invalid architectures since then. */
  private long invalid;

  private boolean hasMalfunction;
  private String lastInvalid = "";

  Endings(SearchSettings settings, SearchState state, List<Trial> history) {
    this.settings = settings;
    this.state = state;
    this.earlierUpdates = state.updatesInSearch();
    history.forEach(this::note);
  }

  /** Counts the trials of a task. */
  void count(List<Trial> trials) {
    trials.forEach(this::note);
    invalid +=
        trials.stream()
            .filter(trial -> trial.result().isInvalid())
            .map(Trial::architecture)
            .distinct()
            .count();
  }

  private void note(Trial trial) {
    hasMalfunction |= trial.result().hasMalfunctioned();
    if (trial.result().isInvalid()) {
      lastInvalid = trial.result().failure();
    }
  }

  /** Gives up a search whose program always fails; empty while there is hope. */
  Optional<SearchEnd> hopeless() {
    int perStep = settings.controller().architecturesPerStep();
    long updates = state.updatesInSearch();
    if (settings.usesSharedWeights() || best().isPresent()) {
      return Optional.empty();
    }
    if (hasMalfunction && (updates - earlierUpdates) * perStep - invalid >= HOPELESS) {
      return Optional.of(
          new SearchEnd.Failed(
              "the program failed for each of the first %d architectures%s"
                  .formatted(
                      updates * perStep - invalid, invalid == 0 ? "" : " that were not invalid")));
    }
    boolean isEndless =
        settings.budget().replacesEpochs() && !settings.budget().has(Budget.Part.EVALUATIONS);
    return isEndless && invalid >= MOST_INVALID
        ? Optional.of(noneValid(invalid + " architectures were invalid, and none was valid"))
        : Optional.empty();
  }

  private SearchEnd noneValid(String finding) {
    return new SearchEnd.Failed(
        "%s. The last time: %s Check the program, narrow the search space, name a valid combination in start-with, or allow more trials with budget.evaluations"
            .formatted(finding, lastInvalid.replaceFirst("\\.?$", ".")));
  }

  /** The end of a search that has nothing left to do. */
  SearchEnd finished() {
    if (best().isPresent()) {
      return new SearchEnd.Completed(best().get(), state.scored(), state.finalsResult());
    }
    if (!settings.usesSharedWeights() && !hasMalfunction && !lastInvalid.isEmpty()) {
      return noneValid("every architecture was invalid");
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
