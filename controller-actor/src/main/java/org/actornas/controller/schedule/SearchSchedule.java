package org.actornas.controller.schedule;

import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.actornas.controller.finals.FinalStage;
import org.actornas.controller.task.Effects;
import org.actornas.controller.task.Next;
import org.actornas.controller.task.SearchEvent;
import org.actornas.controller.task.Task;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.runs.plan.Budget;
import org.actornas.runs.results.Effort;

/**
 * Decides what a search does next: its phase, its open tasks and its end. {@link
 * SharedWeightsSchedule} is the loop of the paper, and {@link TrialSchedule} that of the tuner.
 *
 * <p>A schedule has no clock and no randomness: the same sequence of events always produces the
 * same state. A schedule that is restored from a {@linkplain #snapshot snapshot} equals the
 * original. Not thread-safe.
 */
public sealed interface SearchSchedule permits SharedWeightsSchedule, TrialSchedule {
  SearchProgress progress();

  /** The current epoch, from 1. */
  default int epoch() {
    return progress().epoch();
  }

  default Phase phase() {
    return progress().phase();
  }

  /**
   * Returns what the controller does next. The call does not change the state.
   *
   * @param lacksTasks says whether a worker is waiting and there is no task for it
   */
  Next next(BooleanSupplier lacksTasks);

  /** Returns what the strategy must know to answer a request for a sample. */
  Next.Guidance guidance(Next.Sample sample);

  /** Whether a step or a training is still due, now that the strategy has sampled it. */
  boolean admits(Next.Sample sample);

  /**
   * Applies an event.
   *
   * @throws IllegalStateException if the event is not possible now
   */
  Effects apply(SearchEvent event);

  /** The tasks that are not done, in the order of planning. */
  List<Task> openTasks();

  /** The oldest version of the shared weights that a new lease may use. */
  default long weightsVersion() {
    return 0;
  }

  /** Returns the outcome of a task that needs no worker, because its results are known. */
  default Optional<Outcome> knownOutcome(Task task) {
    return Optional.empty();
  }

  /** Returns the failure in an outcome for which the worker may be to blame. */
  default Optional<Report> suspectFailure(Outcome outcome) {
    return Optional.empty();
  }

  /** Whether a trial that has reached a rung of early stopping may continue. */
  default boolean goesOn(long task, String worker, int rung, double reward) {
    return true;
  }

  /**
   * Returns the report that stands in for a task at which workers keep failing; empty if the search
   * cannot go on without the task.
   */
  default Optional<Report> reportOfAbandoned(Task task, String reason) {
    return Optional.empty();
  }

  /**
   * Checks the budget. Returns the part that has been reached.
   *
   * @param spent the cost of the whole search
   */
  Optional<Budget.Part> reviewBudget(Effort spent, int workers);

  /** The best result so far. */
  Optional<Trial> best();

  /** The round of the finals; empty outside them. */
  default Optional<FinalStage.Position> round() {
    return Optional.empty();
  }

  /** The progress of the search, as shown to users. */
  Standing standing();

  /** Gives up a search that cannot succeed; empty while there is hope. */
  default Optional<SearchEnd> hopeless() {
    return Optional.empty();
  }

  /** The end of a search that has nothing left to do. */
  SearchEnd finished();

  /** The end of a search that the user stops. */
  SearchEnd stopped(String reason);

  /** Returns a copy of the state. */
  SearchSnapshot snapshot();

  /**
   * Restores a snapshot into this newly created schedule. If the saved search had finished and more
   * epochs are now configured, the next epoch begins.
   *
   * @param history the lines that a program's evaluations had recorded up to the snapshot
   */
  void restore(SearchSnapshot snapshot, List<Trial> history);
}
