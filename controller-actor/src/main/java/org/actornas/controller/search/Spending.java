package org.actornas.controller.search;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Trial;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.BudgetUse;
import org.actornas.runs.plan.Patience;
import org.actornas.runs.plan.SearchSettings;

/** Counts what a search has spent of its epochs and its {@link Budget}. */
final class Spending {

  private final SearchSettings settings;

  /** The percentage of a budget of time after which no epoch of shared training begins. */
  private final int percent;

  private final Patience patience;
  private long started;
  private Duration time = Duration.ZERO;
  private Optional<Budget.Part> reached = Optional.empty();

  Spending(SearchSettings settings, Objectives objectives, boolean hasFinals) {
    this.patience = new Patience(settings.budget(), objectives);
    this.percent =
        !settings.usesSharedWeights()
            ? 100
            : hasFinals || settings.candidates().retrained() > 0 ? 25 : 85;
    this.settings = settings;
  }

  void started(long trials) {
    started += trials;
  }

  void ended(List<Trial> trials) {
    patience.add(trials);
  }

  /** The number of trials that may start even after the target or the patience is reached. */
  long unspent() {
    return shareOfTime(0) >= 1 ? 0 : settings.mostTrials() - started;
  }

  /** The share of the budget of time that is used after some more seconds; 0 if there is none. */
  double shareOfTime(double seconds) {
    return settings.budget().has(Budget.Part.TIME)
        ? (time.toMillis() + 1000 * seconds) / settings.budget().time().toMillis()
        : 0;
  }

  /** Checks the budget. The first part that is reached stays reached. */
  void review(Duration spent, Optional<Trial> best, Objectives objectives) {
    time = spent;
    reached =
        reached
            .or(
                () ->
                    settings
                        .budget()
                        .reached(
                            started, time.multipliedBy(100).dividedBy(percent), best, objectives))
            .or(patience::reached);
  }

  Optional<Budget.Part> reached() {
    return reached;
  }

  /** Whether a search with shared weights ends with an epoch that has some steps yet to sample. */
  boolean endsWith(int epoch, int steps) {
    return reached.isPresent()
        || left() <= (long) steps * settings.controller().architecturesPerStep()
        || (epoch >= settings.epochs() && !settings.budget().replacesEpochs());
  }

  /** How many of some further trials may start. */
  int allowed(int wanted) {
    return (int) Math.min(wanted, left());
  }

  private long left() {
    if (reached.isPresent() && !settings.usesSharedWeights()) {
      return 0;
    }
    Budget budget = settings.budget();
    return budget.has(Budget.Part.EVALUATIONS) ? budget.evaluations() - started : Long.MAX_VALUE;
  }

  /**
   * The number of the last epoch, as far as it is known.
   *
   * @param steps the steps that have been sampled and belong to no earlier epoch
   */
  int lastEpoch(int epoch, long steps) {
    if (settings.usesSharedWeights() || left() == Long.MAX_VALUE) {
      return Math.max(epoch, settings.epochs());
    }
    long trials = steps * settings.controller().architecturesPerStep() + left();
    return (int)
        Math.min(
            settings.mostEpochs(), epoch + Math.max(0, trials - 1) / settings.trialsPerEpoch());
  }

  Optional<BudgetUse> use(int running) {
    return BudgetUse.of(settings, started - running, time);
  }
}
