package org.actornas.controller.schedule;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.actornas.controller.task.Next;
import org.actornas.controller.task.Subject;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;

/**
 * The trials of a search in which each trains a model of its own for a short time. No architecture
 * is tried twice, and a final candidate has the result of its trial.
 */
final class ShortTrainings {
  private final Objectives objectives;
  private final Coverage coverage;
  private final Map<Architecture, Report> results = new HashMap<>();

  ShortTrainings(Subject subject, Optional<Distinct> distinct) {
    this.objectives = subject.objectives();
    this.coverage = new Coverage(distinct, subject.named());
  }

  /** Begins with the user's architectures. */
  Next.Guidance guidance(int count, List<Architecture> running) {
    return coverage.guidance(count, running);
  }

  void started(List<Architecture> architectures) {
    coverage.tried(architectures);
  }

  /** Takes lines of the history. */
  void ended(List<Trial> lines) {
    lines.stream()
        .filter(one -> one.stage() == Phase.CONTROLLER)
        .forEach(one -> results.put(one.architecture(), one.result()));
  }

  void restore(List<Trial> history, List<Architecture> running) {
    ended(history);
    started(List.copyOf(results.keySet()));
    started(running);
  }

  /** Whether no further trial starts. The user's architectures get theirs in any case. */
  boolean isClosed(boolean isBudgetSpent) {
    return coverage.isComplete() || (isBudgetSpent && coverage.startingPoints(1).isEmpty());
  }

  /** The number of trials that have trained. The program has rejected most of the others. */
  long trained() {
    return results.values().stream().filter(objectives::accepts).count();
  }

  Optional<Outcome> knownOutcome(Task task) {
    return task instanceof Task.Scoring && results.keySet().containsAll(task.architectures())
        ? Optional.of(
            Outcome.Evaluated.of(task.architectures().stream().map(results::get).toList()))
        : Optional.empty();
  }
}
