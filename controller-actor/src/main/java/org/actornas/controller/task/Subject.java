package org.actornas.controller.task;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.IntFunction;
import java.util.stream.Stream;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.StreamCursor;
import org.actornas.runs.plan.FinalsPlan;
import org.actornas.runs.plan.ResultRules;
import org.actornas.strategies.proposal.StartingPoint;

/**
 * What the controller knows of the problem.
 *
 * @param starts the supernet's new cursor for each id. Only shared training asks for one
 * @param guessing the value of the objective that mere guessing reaches; empty if it is unknown
 */
public record Subject(
    Objectives objectives,
    IntFunction<StreamCursor> starts,
    OptionalDouble guessing,
    Optional<FinalsPlan> finals,
    List<StartingPoint> startWith,
    ResultRules resultRules,
    FinalsRules finalsRules) {
  /** The architectures that the user has named: those of start-with, and then the yardstick. */
  public List<StartingPoint> named() {
    return Stream.concat(startWith.stream(), finalsRules.yardstick().stream()).toList();
  }
}
