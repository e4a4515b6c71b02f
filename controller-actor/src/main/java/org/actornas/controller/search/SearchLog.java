package org.actornas.controller.search;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.actornas.protocol.architecture.SearchSpace;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.status.Limit;
import org.actornas.protocol.status.Remedy;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Lease.LeaseId;
import org.actornas.protocol.work.Remarks;
import org.actornas.protocol.work.Report.NamedNumber;
import org.actornas.protocol.work.WorkerDescription;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.results.EpochStatistics;
import org.actornas.runs.results.EpochStatistics.Sum;
import org.actornas.runs.results.EpochSummary;
import org.actornas.runs.results.Metric;
import org.actornas.runs.results.PolicyUpdate;
import org.actornas.runs.results.ShownObjectives;
import org.actornas.runs.results.TrainingTally;
import org.slf4j.Logger;

/** Logs the events of a search. */
public final class SearchLog {
  private final Supplier<Logger> logger;
  private final Optional<SearchSpace> space;

  /**
   * @param logger a supplier of the logger. It is called for each line, because the logger of an
   *     actor adds the context of the current message
   * @param space the search space that names the choices; empty to omit them
   */
  public SearchLog(Supplier<Logger> logger, Optional<SearchSpace> space) {
    this.logger = logger;
    this.space = space;
  }

  private void log(LogEvent event, Object... values) {
    event.log(logger.get(), values);
  }

  void searchResumed(long term, SearchState state) {
    log(
        LogEvent.SEARCH_RESUMED,
        term,
        state.epoch(),
        state.phase().label(),
        state.openTasks().size());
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

  void leasesResized(int epoch, int minibatches) {
    log(LogEvent.LEASES_RESIZED, epoch, minibatches);
  }

  void teamsResized(int workers) {
    log(LogEvent.TEAMS_RESIZED, workers);
  }

  void epochLimited(int epoch, Limit limit) {
    log(LogEvent.EPOCH_LIMITED, epoch, limit.cause().label(), rounded(limit.computing()));
  }

  void phaseStarted(int epoch, Phase phase) {
    log(LogEvent.PHASE_STARTED, epoch, phase.label());
  }

  void workerJoined(WorkerDescription worker) {
    log(LogEvent.WORKER_JOINED, worker.id(), worker.device());
  }

  void workerLeft(String worker, int leasesLost) {
    log(LogEvent.WORKER_LEFT, worker, leasesLost);
  }

  void workerRejected(String worker, String reason) {
    log(LogEvent.WORKER_REFUSED, worker, reason);
  }

  void resultRejected(LeaseId lease, String worker, String reason) {
    log(LogEvent.RESULT_REFUSED, lease.taskId(), lease.attempt(), worker, reason);
  }

  void searchStopped(SearchState state, String reason) {
    log(LogEvent.SEARCH_STOPPED, state.epoch(), state.phase().label(), reason);
  }

  void budgetReached(Budget budget, Budget.Part part, int running) {
    log(LogEvent.BUDGET_REACHED, part.label(), budget.text(part), running);
  }

  void confirmationsStarted(int trials) {
    log(LogEvent.CONFIRMATIONS_STARTED, trials);
  }

  void spaceExhausted(SearchState state) {
    log(LogEvent.SPACE_EXHAUSTED, state.coverage().size(), state.epoch());
  }

  void leaseGranted(Leases.NewLease leased, String worker) {
    long task = leased.id().taskId();
    int attempt = leased.id().attempt();
    log(
        LogEvent.LEASE_GRANTED,
        task,
        attempt,
        worker,
        leased.task().kind(),
        leased.task().architectures().size());
    if (attempt > 1) {
      log(LogEvent.LEASE_REISSUED, task, attempt, worker);
    }
  }

  void leaseLost(Leases.Lost lost, String reason) {
    log(LogEvent.LEASE_LOST, lost.id().taskId(), lost.id().attempt(), lost.worker(), reason);
  }

  void leaseOvertaken(Leases.Lost lost) {
    log(LogEvent.LEASE_OVERTAKEN, lost.id().taskId(), lost.id().attempt(), lost.worker());
  }

  void evaluationCompared(long task, String worker, int rung, double reward, boolean goesOn) {
    log(
        goesOn ? LogEvent.EVALUATION_PROMOTED : LogEvent.EVALUATION_STOPPED,
        task,
        worker,
        rung,
        reward);
  }

  void rewardAccepted(long task, Trial trial, Objective objective) {
    log(
        LogEvent.REWARD_ACCEPTED,
        task,
        trial.step(),
        trial.origin().worker(),
        known(objective.name(), trial.result().number(objective.name())),
        trial.reward(),
        space.filter(any -> !objective.ofPaper()).map(all -> all.json(trial.architecture())));
  }

  void bestImproved(Trial best, Objectives objectives) {
    Objectives shown = ShownObjectives.of(objectives, List.of(best));
    log(
        LogEvent.BEST_IMPROVED,
        best.step(),
        shown.main().name(),
        shown.of(best),
        space.map(all -> all.json(best.architecture())));
  }

  void numberRead(Trial trial, Remarks.NamedText quote) {
    double value =
        quote.name().equals(Objective.REWARD.name())
            ? trial.reward()
            : trial.result().number(quote.name());
    log(LogEvent.NUMBER_READ, trial.step(), quote.name(), value, quote.text());
  }

  /** Logs a final candidate that was scored or retrained. */
  void candidate(long task, Trial trial, Objective objective) {
    log(
        trial.stage() == Phase.DERIVATION
            ? LogEvent.CANDIDATE_SCORED
            : LogEvent.CANDIDATE_RETRAINED,
        task,
        trial.step(),
        trial.origin().worker(),
        new NamedNumber(objective.name(), objective.of(trial.result())),
        trial.architecture().text());
  }

  void finalist(
      SearchEvent.TrainedFromScratch event,
      Finals.Position position,
      Objective objective,
      boolean failsIfDiverged) {
    Task.ScratchTraining task = event.task();
    long number = task.finalist().number();
    double value = objective.of(event.report());
    log(
        LogEvent.FINALIST_TRAINED,
        task.id(),
        number,
        event.worker(),
        task.until(),
        new NamedNumber(objective.name(), value),
        position.round(),
        position.rounds(),
        position.goal(),
        task.finalist().variant().map(any -> settings(task.finalist())));
    if (!Double.isFinite(value) && (failsIfDiverged || !event.report().hasFailed())) {
      log(LogEvent.FINALIST_DIVERGED, task.id(), number, task.until(), task.finalist().restarts());
    }
  }

  private static String settings(Finalist one) {
    return (one.yardstick() ? "" : one.trial().architecture() + ", ")
        + one.settings().stream()
            .map(
                number ->
                    number.name()
                        + " "
                        + BigDecimal.valueOf(number.value()).stripTrailingZeros().toPlainString())
            .collect(Collectors.joining(", "));
  }

  void winnerMissing(String reason) {
    log(LogEvent.WINNER_MISSING, reason);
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
  void policyUpdated(long step, PolicyUpdate update, SearchState state) {
    if (update.outcome() == PolicyUpdate.Outcome.DROPPED_NOT_FINITE) {
      log(LogEvent.POLICY_STEP_DROPPED, state.epoch(), step, update.gradientNorm());
    } else if (update.applied()) {
      log(
          LogEvent.POLICY_UPDATED,
          state.epoch(),
          step,
          state.policyVersion(),
          update.policyGradientLoss(),
          update.reconstructionLoss().isPresent()
              ? update.reconstructionLoss().getAsDouble()
              : "none",
          update.meanEntropy(),
          state.baseline().value(),
          update.gradientNorm());
    }
  }

  void searchDiverged(EpochSummary epoch, OptionalDouble guessing) {
    Objectives objectives = epoch.objectives();
    log(
        LogEvent.SEARCH_DIVERGED,
        epoch.epoch(),
        known(Metric.BEST_VALUE.column(objectives), Metric.BEST_VALUE.of(epoch).doubleValue()),
        objectives.main().ofPaper()
            ? Optional.of((int) guessing.orElse(0)) // the size of the vocabulary
            : known("guessing", guessing.orElse(Double.NaN)),
        SearchHealth.remedy(objectives).text());
  }

  void cellsDiverged(int epoch, EpochStatistics statistics) {
    log(
        LogEvent.CELLS_DIVERGED,
        epoch,
        statistics.count(Sum.INFINITE),
        statistics.count(Sum.EVALUATIONS));
  }

  void policyCollapsed(int epoch, double entropy) {
    log(LogEvent.POLICY_COLLAPSED, epoch, entropy, Remedy.COLLAPSED_POLICY.text());
  }

  void epochFinished(EpochSummary epoch, Duration took) {
    Objectives objectives = epoch.objectives();
    TrainingTally training = epoch.training();
    if (2 * training.dropped() > training.minibatches()) {
      log(LogEvent.TRAINING_UNSTABLE, epoch.epoch(), training.dropped(), training.minibatches());
    }
    log(
        LogEvent.EPOCH_FINISHED,
        epoch.epoch(),
        known(Metric.TRAINING.column(objectives), rounded(Metric.TRAINING.of(epoch))),
        known(objectives.main().name(), rounded(Metric.MEAN_VALUE.of(epoch))),
        known(Metric.BEST_VALUE.column(objectives), rounded(Metric.BEST_VALUE.of(epoch))),
        rounded(Metric.MEAN_REWARD.of(epoch)),
        rounded(Metric.MEAN_ENTROPY.of(epoch)),
        epoch.statistics().reconstructionLoss().isPresent()
            ? rounded(Metric.RECONSTRUCTION_LOSS.of(epoch))
            : "none",
        Metric.BUFFER_SIZE.of(epoch),
        rounded(took.toMillis() / 1000.0));
  }

  /** A value with its own key, which is left out if the value is NaN. */
  private static Optional<NamedNumber> known(String key, double value) {
    return Double.isNaN(value) ? Optional.empty() : Optional.of(new NamedNumber(key, value));
  }

  /** Rounds a number to four significant digits. */
  private static double rounded(Number number) {
    double value = number.doubleValue();
    return Double.isFinite(value)
        ? new BigDecimal(value).round(new MathContext(4, RoundingMode.HALF_UP)).doubleValue()
        : value;
  }

  void workerSetAside(String worker, Duration pause, String reason) {
    log(LogEvent.WORKER_SET_ASIDE, worker, pause.toSeconds(), reason);
  }

  void workerRecovered(String worker) {
    log(LogEvent.WORKER_RECOVERED, worker);
  }
}
