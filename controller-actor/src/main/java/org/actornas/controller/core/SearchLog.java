package org.actornas.controller.core;

import static org.actornas.protocol.trial.NumberText.roundedToFourDigits;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Supplier;
import org.actornas.controller.finals.FinalStage;
import org.actornas.controller.scaling.Advice;
import org.actornas.controller.schedule.ScheduleLog;
import org.actornas.controller.schedule.SearchProgress;
import org.actornas.controller.schedule.SearchSchedule;
import org.actornas.controller.task.StaleStep;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.status.Limit;
import org.actornas.protocol.status.Remedy;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Remarks;
import org.actornas.protocol.work.Report.NamedNumber;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.plan.BudgetUse;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.SearchSettings;
import org.actornas.runs.results.EpochStatistics;
import org.actornas.runs.results.EpochStatistics.Sum;
import org.actornas.runs.results.EpochSummary;
import org.actornas.runs.results.Metric;
import org.actornas.runs.results.PolicyUpdate;
import org.actornas.runs.results.ShownObjectives;
import org.actornas.runs.results.TrainingPoint;
import org.actornas.runs.results.TrainingTally;
import org.slf4j.Logger;

/** Logs the events of a search. */
public final class SearchLog {
  private final Supplier<Logger> logger;
  private final Optional<ModelNames> names;
  private final Optional<Favourite.Tally> ofEpoch;

  /**
   * @param logger a supplier of the logger. It is called for each line, because the logger of an
   *     actor adds the context of the current message
   * @param names empty to omit the names of choices and models
   */
  public SearchLog(Supplier<Logger> logger, Optional<ModelNames> names) {
    this.logger = logger;
    this.names = names;
    this.ofEpoch = names.map(ModelNames::space).map(Favourite.Tally::new);
  }

  private void log(LogEvent event, Object... values) {
    event.log(logger.get(), values);
  }

  Supplier<Logger> logger() {
    return logger;
  }

  ScheduleLog ofSchedule() {
    return new ScheduleLog(logger, model -> names.map(all -> all.of(model)));
  }

  void searchResumed(long term, SearchSchedule state) {
    log(
        LogEvent.SEARCH_RESUMED,
        term,
        state.epoch(),
        state.phase().label(),
        state.openTasks().size());
  }

  void searchPlanned(ControllerSettings settings) {
    SearchSettings search = settings.search();
    Budget budget = search.budget();
    Optional<FinalsPlan> finals =
        settings.subject().finals().filter(any -> !budget.has(Budget.Part.TIME));
    log(
        LogEvent.SEARCH_PLANNED,
        budget.parts().stream()
            .map(part -> part.label() + " " + budget.text(part))
            .reduce((one, other) -> one + ", " + other),
        positive(search.mostEpochs() == search.epochs() ? search.epochs() : 0),
        positive(search.shared().minibatches()),
        search.controller().steps(),
        Optional.of(search.memory().firstEpoch()).filter(any -> settings.usesMemory()),
        positive(search.candidates().count()),
        finals.map(FinalsPlan::finalists),
        finals.map(plan -> plan.halvings() + 1),
        finals.map(FinalsPlan::total));
  }

  private static Optional<Integer> positive(int count) {
    return Optional.of(count).filter(any -> count > 0);
  }

  void searchProgress(
      Standing standing, Optional<FinalStage.Position> round, int workers, Advice advice) {
    Standing now = ShownObjectives.of(standing);
    Phase phase = Phase.labelled(now.phase());
    double left = now.remainingSeconds();
    log(
        LogEvent.SEARCH_PROGRESS,
        now.phase(),
        Optional.of(now.epoch()).filter(any -> phase.compareTo(Phase.DERIVATION) < 0),
        round.map(FinalStage.Position::round),
        (int) (100 * BudgetUse.fraction(now)),
        known("best", roundedToFourDigits(Metric.best(now.objectives()).of(now))),
        Optional.of(Math.round(left)).filter(any -> !Double.isNaN(left)),
        workers,
        advice.usefulWorkers(),
        workers == 0
            ? "it waits for a worker"
            : advice.usefulWorkers() > workers
                ? advice.limit().map(any -> "more workers would help").orElse("not measured yet")
                : "more workers would not help");
  }

  void trainingProgress(TrainingPoint point) {
    log(
        LogEvent.TRAINING_PROGRESS,
        point.finalist(),
        point.minibatches(),
        point.total(),
        known("loss", roundedToFourDigits(point.loss())),
        known("learning_rate", roundedToFourDigits(point.learningRate())),
        Optional.of(Math.round(point.tokensPerSecond())).filter(speed -> speed > 0),
        known("minibatches_per_second", roundedToFourDigits(point.minibatchesPerSecond())));
  }

  void checkpointFailed(String reason, Duration age) {
    log(LogEvent.CHECKPOINT_FAILED, reason, age.toSeconds());
  }

  void leasingStopped(Duration age) {
    log(LogEvent.LEASING_STOPPED, age.toSeconds());
  }

  void leasingContinued() {
    log(LogEvent.LEASING_CONTINUED);
  }

  void phaseStarted(int epoch, Phase phase) {
    log(LogEvent.PHASE_STARTED, epoch, phase.label());
  }

  void searchStopped(SearchSchedule state, String reason) {
    log(LogEvent.SEARCH_STOPPED, state.epoch(), state.phase().label(), reason);
  }

  void budgetReached(Budget budget, Budget.Part part, int running) {
    log(LogEvent.BUDGET_REACHED, part.label(), budget.text(part), running);
  }

  void rewardAccepted(long task, Trial trial, Objective objective) {
    ofEpoch.ifPresent(tally -> tally.add(trial.architecture()));
    log(
        LogEvent.REWARD_ACCEPTED,
        task,
        trial.step(),
        trial.origin().worker(),
        known(objective.name(), trial.result().number(objective.name())),
        trial.reward(),
        objective.ofPaper() ? Optional.empty() : choices(trial));
  }

  void bestImproved(Trial best, Objectives objectives) {
    Objectives shown = ShownObjectives.of(objectives, List.of(best));
    log(LogEvent.BEST_IMPROVED, best.step(), shown.main().name(), shown.of(best), choices(best));
  }

  private Optional<String> choices(Trial trial) {
    return names.map(all -> all.space().json(trial.architecture()));
  }

  void numberRead(Trial trial, Remarks.NamedText quote) {
    double value =
        quote.name().equals(Objective.REWARD.name())
            ? trial.reward()
            : trial.result().number(quote.name());
    log(LogEvent.NUMBER_READ, trial.step(), quote.name(), value, quote.text());
  }

  void rewardStale(StaleStep stale) {
    log(LogEvent.REWARD_STALE, stale.task().id(), stale.task().step(), stale.staleness());
  }

  /**
   * Logs an update of the policy.
   *
   * @param step the number of the update in the search, from 0
   * @param state the state after the update
   */
  void policyUpdated(long step, PolicyUpdate update, SearchProgress state) {
    if (update.outcome() == PolicyUpdate.Outcome.DROPPED_NOT_FINITE) {
      log(LogEvent.POLICY_STEP_DROPPED, state.epoch(), step, update.gradientNorm());
    } else if (update.applied()) {
      log(
          LogEvent.POLICY_UPDATED,
          state.epoch(),
          step,
          state.policy().version(),
          update.policyGradientLoss(),
          update.reconstructionLoss().isPresent()
              ? update.reconstructionLoss().getAsDouble()
              : "none",
          update.meanEntropy(),
          state.policy().baseline().value(),
          update.gradientNorm());
    }
  }

  void epochLimited(int epoch, Limit limit) {
    log(
        LogEvent.EPOCH_LIMITED,
        epoch,
        limit.cause().label(),
        roundedToFourDigits(limit.computing()));
  }

  void searchDiverged(EpochSummary epoch, OptionalDouble guessing, Remedy remedy) {
    Objectives objectives = epoch.objectives();
    log(
        LogEvent.SEARCH_DIVERGED,
        epoch.epoch(),
        known(Metric.BEST_VALUE.column(objectives), Metric.BEST_VALUE.of(epoch).doubleValue()),
        objectives.main().ofPaper()
            ? Optional.of((int) guessing.orElse(0)) // the size of the vocabulary
            : known("guessing", guessing.orElse(Double.NaN)),
        remedy.text());
  }

  void cellsDiverged(int epoch, EpochStatistics statistics) {
    log(
        LogEvent.CELLS_DIVERGED,
        epoch,
        statistics.count(Sum.INFINITE),
        statistics.count(Sum.EVALUATIONS));
  }

  void policyCollapsed(int epoch, double entropy) {
    if (names.filter(all -> all.space().hasFewArchitectures()).isEmpty()) {
      log(LogEvent.POLICY_COLLAPSED, epoch, entropy, Remedy.COLLAPSED_POLICY.text());
    }
  }

  void epochFinished(EpochSummary epoch, Duration took) {
    Objectives objectives = epoch.objectives();
    TrainingTally training = epoch.training();
    if (2 * training.dropped() > training.minibatches()) {
      log(LogEvent.TRAINING_UNSTABLE, epoch.epoch(), training.dropped(), training.minibatches());
    }
    Optional<Favourite> favourite = ofEpoch.flatMap(Favourite.Tally::take);
    log(
        LogEvent.EPOCH_FINISHED,
        epoch.epoch(),
        known(Metric.TRAINING.column(objectives), roundedToFourDigits(Metric.TRAINING.of(epoch))),
        known(objectives.main().name(), roundedToFourDigits(Metric.MEAN_VALUE.of(epoch))),
        known(
            Metric.BEST_VALUE.column(objectives), roundedToFourDigits(Metric.BEST_VALUE.of(epoch))),
        roundedToFourDigits(Metric.MEAN_REWARD.of(epoch)),
        roundedToFourDigits(Metric.MEAN_ENTROPY.of(epoch)),
        known("policy_loss", roundedToFourDigits(Metric.POLICY_LOSS.of(epoch))),
        epoch.statistics().reconstructionLoss().isPresent()
            ? roundedToFourDigits(Metric.RECONSTRUCTION_LOSS.of(epoch))
            : "none",
        Metric.BUFFER_SIZE.of(epoch),
        roundedToFourDigits(took.toMillis() / 1000.0),
        favourite.flatMap(one -> names.map(all -> all.binned().of(one.architecture()))),
        favourite.map(one -> Math.round(100 * one.agreement()) / 100.0));
  }

  /** A value with its own key, which is left out if the value is NaN. */
  private static Optional<NamedNumber> known(String key, double value) {
    return Double.isNaN(value) ? Optional.empty() : Optional.of(new NamedNumber(key, value));
  }
}
