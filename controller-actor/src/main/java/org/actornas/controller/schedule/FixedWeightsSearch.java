package org.actornas.controller.schedule;

import org.actornas.controller.finals.FinalStage;
import org.actornas.controller.task.Next;
import org.actornas.controller.task.Subject;
import org.actornas.protocol.trial.Phase;
import org.actornas.runs.plan.Budget;
import org.actornas.strategies.proposal.Guidance;
import org.actornas.strategies.proposal.StartingPoint;

/**
 * Tries architectures on weights that were trained before the search, as {@code shrink} does. The
 * weights never change, so the result of a trial never becomes outdated.
 */
final class FixedWeightsSearch extends SupernetLoop {

  FixedWeightsSearch(
      SearchProgress progress, Subject subject, FinalStage.Terms terms, ScheduleLog log) {
    super(progress, subject, terms, log);
  }

  /** The user's architectures are the first trials. They and the best trial are candidates. */
  @Override
  public Guidance guidance(Next.Sample sample) {
    return switch (sample.purpose()) {
      case STEP ->
          Guidance.beginningWith(
              subject.named().stream()
                  .skip(sample.firstCounter())
                  .limit(sample.count())
                  .map(StartingPoint::architecture)
                  .toList());
      case CANDIDATES -> Guidance.keeping(givenCandidates(sample.count()), feasible.best(1));
      case TRAINING, MEMORY -> Guidance.NONE;
    };
  }

  /** The budget ends the only epoch, because no later one could be left out instead. */
  @Override
  boolean endsEarly() {
    return settings.epochs() == 1
        && phase() == Phase.CONTROLLER
        && policy.sampledInPhase() > 0
        && spending.reached().filter(part -> part != Budget.Part.TARGET).isPresent();
  }
}
