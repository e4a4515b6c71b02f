package org.actornas.controller.schedule;

import java.math.BigDecimal;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.actornas.controller.finals.FinalStage;
import org.actornas.controller.task.Effects;
import org.actornas.controller.task.Finalist;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Subject;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;
import org.slf4j.Logger;
import org.slf4j.helpers.NOPLogger;

/**
 * Logs the events of the stages.
 *
 * @param names names a model as people do, if the log has such names
 */
public record ScheduleLog(Supplier<Logger> logger, Function<Architecture, Optional<String>> names) {
  /** Logs nothing. */
  public static final ScheduleLog NONE =
      new ScheduleLog(() -> NOPLogger.NOP_LOGGER, any -> Optional.empty());

  private void log(LogEvent event, Object... values) {
    event.log(logger.get(), values);
  }

  // ---- shared weights

  void epochsShortened(int epochs, int planned, int percent) {
    log(
        LogEvent.EPOCHS_SHORTENED,
        epochs,
        planned,
        "the epochs have used their %d %% of the time".formatted(percent));
  }

  /**
   * Logs the results of the stages after the epochs.
   *
   * @param round the round of the finals before the event
   */
  void happened(
      SearchEvent event, Effects effects, Optional<FinalStage.Position> round, Subject subject) {
    Objective objective = subject.objectives().main();
    if (event instanceof SearchEvent.CandidatesScored scored) {
      effects.history().forEach(line -> candidate(scored.taskId(), line, objective));
    } else if (event instanceof SearchEvent.ModelTrained trained) {
      if (trained.task().stage() == Phase.RETRAINING) {
        candidate(trained.task().id(), trained.trial(), objective);
      } else {
        finalist(
            trained, round.orElseThrow(), objective, subject.resultRules().failureIsDivergence());
      }
    }
  }

  private void candidate(long task, Trial trial, Objective objective) {
    log(
        trial.stage() == Phase.DERIVATION
            ? LogEvent.CANDIDATE_SCORED
            : LogEvent.CANDIDATE_RETRAINED,
        task,
        trial.step(),
        trial.origin().worker(),
        new Report.NamedNumber(objective.name(), objective.of(trial.result())),
        trial.architecture().text(),
        names.apply(trial.architecture()));
  }

  private void finalist(
      SearchEvent.ModelTrained event,
      FinalStage.Position position,
      Objective objective,
      boolean failsIfDiverged) {
    Task.ModelTraining task = event.task();
    long number = task.finalist().number();
    double value = objective.of(event.report());
    Optional<Architecture> own =
        Optional.of(task.finalist().trial().architecture())
            .filter(any -> !task.finalist().yardstick());
    log(
        LogEvent.FINALIST_TRAINED,
        task.id(),
        number,
        event.worker(),
        task.until(),
        new Report.NamedNumber(objective.name(), value),
        position.round(),
        position.rounds(),
        position.goal(),
        task.finalist().variant().map(any -> settings(task.finalist())),
        task.finalist().name(),
        own.map(Architecture::text),
        own.flatMap(names));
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

  // ---- trials

  void evaluationCompared(long task, String worker, int rung, double reward, boolean goesOn) {
    log(
        goesOn ? LogEvent.EVALUATION_PROMOTED : LogEvent.EVALUATION_STOPPED,
        task,
        worker,
        rung,
        reward);
  }

  void confirmationsStarted(int trials) {
    log(LogEvent.CONFIRMATIONS_STARTED, trials);
  }

  void spaceExhausted(int architectures, int epoch) {
    log(LogEvent.SPACE_EXHAUSTED, architectures, epoch);
  }
}
