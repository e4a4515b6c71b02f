package org.actornas.runs.plan;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report.NamedNumber;

/**
 * How far a search with a {@link Budget} has got.
 *
 * @param trials the number of finished trials
 * @param share the used share of the limit that is nearest, from 0 to 1; NaN if there is only a
 *     target
 */
public record BudgetUse(long trials, double seconds, double share) {

  private static final String TRIALS = "budget_trials";
  private static final String SECONDS = "budget_seconds";
  private static final String SHARE = "budget_share";

  /** Empty if no budget says when the search ends. With shared weights, only time does. */
  public static Optional<BudgetUse> of(SearchSettings settings, long trials, Duration spent) {
    Budget budget = settings.budget();
    if (settings.usesSharedWeights() ? !budget.has(Budget.Part.TIME) : budget.parts().isEmpty()) {
      return Optional.empty();
    }
    double seconds = spent.toMillis() / 1000.0;
    if (settings.usesSharedWeights()) {
      return Optional.of(
          new BudgetUse(trials, seconds, Math.min(1, 1000 * seconds / budget.time().toMillis())));
    }
    double ofEpochs =
        budget.replacesEpochs() ? 0 : (double) settings.epochs() * settings.trialsPerEpoch();
    double share =
        DoubleStream.of(
                (double) trials / budget.evaluations(),
                1000 * seconds / budget.time().toMillis(),
                trials / ofEpochs)
            .filter(Double::isFinite) // a limit of 0 is not set
            .max()
            .orElse(Double.NaN);
    return Optional.of(new BudgetUse(trials, seconds, Math.min(1, share)));
  }

  /** Reads the {@link #metrics} in a status; empty if the search has no budget. */
  public static Optional<BudgetUse> in(Standing standing) {
    List<NamedNumber> all = standing.metrics();
    double trials = NamedNumber.find(all, TRIALS);
    return Double.isNaN(trials)
        ? Optional.empty()
        : Optional.of(
            new BudgetUse(
                (long) trials, NamedNumber.find(all, SECONDS), NamedNumber.find(all, SHARE)));
  }

  /** The completed share of the budget, or else of the phase, from 0 to 1. */
  public static double fraction(Standing now) {
    double ofPhase = now.total() <= 0 ? 0 : Math.min(1, (double) now.done() / now.total());
    return in(now).map(BudgetUse::share).filter(share -> !Double.isNaN(share)).orElse(ofPhase);
  }

  public List<NamedNumber> metrics() {
    return List.of(
        new NamedNumber(TRIALS, (double) trials),
        new NamedNumber(SECONDS, seconds),
        new NamedNumber(SHARE, share));
  }

  /** The time until the nearest limit, at the mean speed so far; empty if it is unknown. */
  public Optional<Duration> remaining() {
    return share > 0
        ? Optional.of(Duration.ofMillis(Math.round(1000 * seconds * (1 - share) / share)))
        : Optional.empty();
  }

  /** Counts the trials in a history of a program. The repeats of a step count as one. */
  public static long trialsIn(List<Trial> history, int repeats) {
    return history.stream()
        .filter(trial -> trial.stage() == Phase.CONTROLLER)
        .collect(Collectors.groupingBy(Trial::step, Collectors.counting()))
        .values()
        .stream()
        .mapToLong(lines -> (lines - 1) / Math.max(1, repeats) + 1)
        .sum();
  }
}
