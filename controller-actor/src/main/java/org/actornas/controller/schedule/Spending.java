package org.actornas.controller.schedule;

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
  private final Objectives objectives;

  /** The percentage of a budget of time after which it counts as reached. */
  private final int percent;

  private final Patience patience;
  private long started;
  private Duration time = Duration.ZERO;
  private Optional<Budget.Part> reached = Optional.empty();

  Spending(SearchSettings settings, Objectives objectives, int percent) {
    this.settings = settings;
    this.objectives = objectives;
    this.percent = percent;
    this.patience = new Patience(settings.budget(), objectives);
  }

  void started(long trials) {
    started += trials;
  }

  long trials() {
    return started;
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
  void review(Duration spent, Optional<Trial> best) {
    review(spent, spent, best);
  }

  /** Checks the budget, against which only a part of the spent time is charged. */
  void review(Duration spent, Duration charged, Optional<Trial> best) {
    time = spent;
    reached =
        reached
            .or(
                () ->
                    settings
                        .budget()
                        .reached(
                            started,
                            charged.multipliedBy(100).dividedBy(percent),
                            best,
                            objectives))
            .or(patience::reached);
  }

  Optional<Budget.Part> reached() {
    return reached;
  }

  /** The number of trials that the budget of evaluations has left. */
  long evaluationsLeft() {
    Budget budget = settings.budget();
    return budget.has(Budget.Part.EVALUATIONS) ? budget.evaluations() - started : Long.MAX_VALUE;
  }

  Optional<BudgetUse> use(int running) {
    return BudgetUse.of(settings, started - running, time);
  }
}
