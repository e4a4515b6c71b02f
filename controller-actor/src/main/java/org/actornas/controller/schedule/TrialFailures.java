package org.actornas.controller.schedule;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.SearchSettings;

/** Decides when failed trials end a search, and says why. */
final class TrialFailures {
  /** The search fails after this many failed program evaluations, unless one has succeeded. */
  private static final int HOPELESS = 10;

  /**
   * A search with no limit on its trials fails after this many invalid ones, unless one has
   * succeeded.
   */
  private static final int MOST_INVALID = 200;

  /**
   * The search fails after this many trials that end normally without a result, if none has one.
   */
  private static final int MOST_WITHOUT_RESULT = 3;

  private static final String CORRECTION =
      "As long as no trial has a result, a resume may also change the command and the objectives, as in nas resume RUN --config FILE";

  private final SearchSettings settings;

  /** The number of policy updates before this process resumed the search. */
  private long earlierUpdates;

  /** The number of invalid architectures since then. */
  private long invalid;

  /** The number of architectures since then whose results the user has given. */
  private long given;

  private boolean hasMalfunction;
  private String lastInvalid = "";

  /** Whether the program itself has given a result. */
  private boolean hasResult;

  /** The trials of this process that ended normally without a result. */
  private final List<Report> withoutResult = new ArrayList<>();

  /** The first trial of this process that shows that the search would give a wrong result. */
  private Optional<Trial> rejected = Optional.empty();

  TrialFailures(SearchSettings settings) {
    this.settings = settings;
  }

  /** Notes the trials and the policy updates of earlier processes. */
  void restore(List<Trial> history, long updates) {
    earlierUpdates = updates;
    history.forEach(this::note);
  }

  /** Counts the trials of a task. */
  void count(List<Trial> trials) {
    trials.forEach(this::note);
    rejected =
        rejected.or(() -> trials.stream().filter(trial -> trial.result().endsSearch()).findFirst());
    trials.stream()
        .map(Trial::result)
        .filter(one -> !hasResult && one.lacksResult())
        .forEach(withoutResult::add);
    given += trials.stream().filter(Trial::isGiven).map(Trial::architecture).distinct().count();
    invalid +=
        trials.stream()
            .filter(trial -> trial.result().isInvalid())
            .map(Trial::architecture)
            .distinct()
            .count();
  }

  private void note(Trial trial) {
    hasMalfunction |= trial.result().hasMalfunctioned();
    hasResult |= trial.hasOwnResult();
    if (trial.result().isInvalid()) {
      lastInvalid = trial.result().failure();
    }
  }

  /**
   * Gives up a search whose program always fails; empty while there is hope.
   *
   * @param updates the number of policy updates in the whole search
   */
  Optional<SearchEnd> hopeless(long updates) {
    int perStep = settings.controller().architecturesPerStep();
    if (hasResult) {
      return Optional.empty();
    } else if (withoutResult.size() >= MOST_WITHOUT_RESULT) {
      return Optional.of(lacksResult());
    } else if (hasMalfunction
        && (updates - earlierUpdates) * perStep - invalid - given >= HOPELESS) {
      return Optional.of(
          new SearchEnd.Failed(
              "the program failed for each of the first %d architectures%s"
                  .formatted(
                      updates * perStep - invalid - given,
                      invalid == 0 ? "" : " that were not invalid")));
    }
    boolean isEndless =
        settings.budget().replacesEpochs() && !settings.budget().has(Budget.Part.EVALUATIONS);
    return isEndless && invalid >= MOST_INVALID
        ? Optional.of(noneValid(invalid + " architectures were invalid, and none was valid"))
        : Optional.empty();
  }

  /** Ends a search that would give a wrong result; empty if no trial has shown that. */
  Optional<SearchEnd> rejection() {
    String next = hasResult ? "Then start a new search" : CORRECTION;
    return rejected.map(
        trial ->
            new SearchEnd.Failed(
                "in trial %d, %s\n%s".formatted(trial.step(), trial.result().failure(), next)));
  }

  private SearchEnd lacksResult() {
    return new SearchEnd.Failed(
        "%d trials ended normally but without a result, and no trial has one. %s Name the program's number in objectives, or correct the program. %s"
            .formatted(
                withoutResult.size(),
                withoutResult.get(withoutResult.size() - 1).failure().replaceFirst("\\.?$", "."),
                CORRECTION));
  }

  private SearchEnd noneValid(String finding) {
    return new SearchEnd.Failed(
        "%s. The last time: %s Check the program, narrow the search space, name a valid combination in start-with, or allow more trials with budget.evaluations"
            .formatted(finding, lastInvalid.replaceFirst("\\.?$", ".")));
  }

  /** The end of a search that has nothing left to do, and no successful trial. */
  SearchEnd noSuccess() {
    if (!withoutResult.isEmpty()) {
      return lacksResult();
    }
    return !hasMalfunction && !lastInvalid.isEmpty()
        ? noneValid("every architecture was invalid")
        : new SearchEnd.Failed(
            "the program failed for every architecture. Correct it, and start a new search or resume this one with more epochs or a larger budget. "
                + CORRECTION);
  }
}
