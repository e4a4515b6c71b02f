package org.actornas.controller.schedule;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.actornas.controller.finals.FinalStage;
import org.actornas.controller.task.Next;
import org.actornas.controller.task.Subject;
import org.actornas.controller.task.Task;
import org.actornas.protocol.architecture.Architecture;
import org.actornas.protocol.trial.Phase;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Outcome;
import org.actornas.protocol.work.Report;
import org.actornas.strategies.proposal.Coverage;
import org.actornas.strategies.proposal.Distinct;
import org.actornas.strategies.proposal.Guidance;
import org.actornas.strategies.proposal.StartingPoint;

/**
 * Tries each architecture by training a model of its own for a short time. No architecture is tried
 * twice, and a final candidate has the result of its trial.
 */
final class ShortTrainings extends SupernetLoop {

  private final Coverage coverage;
  private final Map<Architecture, Report> results = new HashMap<>();

  ShortTrainings(
      SearchProgress progress,
      Subject subject,
      FinalStage.Terms terms,
      Optional<Distinct> distinct,
      ScheduleLog log) {
    super(progress, subject, terms, log);
    this.coverage = new Coverage(distinct, subject.named());
  }

  /** The trials begin with the user's architectures. */
  @Override
  public Guidance guidance(Next.Sample sample) {
    return switch (sample.purpose()) {
      case STEP -> coverage.guidance(sample.count(), progress.running());
      case CANDIDATES -> Guidance.beginningWith(bestTrained());
      case TRAINING, MEMORY -> Guidance.NONE;
    };
  }

  @Override
  void started(List<Architecture> architectures) {
    super.started(architectures);
    coverage.tried(architectures);
  }

  @Override
  void ended(List<Trial> trials) {
    super.ended(trials);
    trials.forEach(one -> results.put(one.architecture(), one.result()));
  }

  /** The user's architectures get their trials in any case. */
  @Override
  boolean endsEarly() {
    return coverage.isComplete()
        || (spending.reached().isPresent() && coverage.startingPoints(1).isEmpty());
  }

  /** The program has rejected most of the other trials at once. */
  @Override
  long timedTrials() {
    return results.values().stream().filter(subject.objectives()::accepts).count();
  }

  @Override
  Next sampleCandidates() {
    int count = bestTrained().size();
    return count > 0 ? progress.sample(Next.Purpose.CANDIDATES, count) : super.sampleCandidates();
  }

  /** A further proposal would need a training, and a rejected one cannot compete. */
  private List<Architecture> bestTrained() {
    int most = settings.candidates().count();
    List<Architecture> named = StartingPoint.architecturesOf(subject.named(), most);
    return Stream.concat(named.stream(), feasible.best(Math.max(1, most - named.size())).stream())
        .distinct()
        .limit(most)
        .toList();
  }

  @Override
  public Optional<Outcome> knownOutcome(Task task) {
    return task instanceof Task.Scoring && results.keySet().containsAll(task.architectures())
        ? Optional.of(
            Outcome.Evaluated.of(task.architectures().stream().map(results::get).toList()))
        : Optional.empty();
  }

  @Override
  void restore(SearchSnapshot snapshot, List<Trial> history) {
    coverage.tried(
        history.stream()
            .filter(line -> line.stage() == Phase.CONTROLLER)
            .map(Trial::architecture)
            .toList());
    coverage.tried(progress.running());
    super.restore(snapshot, history);
  }
}
