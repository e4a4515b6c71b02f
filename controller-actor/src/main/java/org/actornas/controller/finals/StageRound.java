package org.actornas.controller.finals;

import java.util.List;
import java.util.stream.Stream;
import org.actornas.controller.task.Finalist;
import org.actornas.runs.plan.FinalsPlan;

/**
 * A round of a {@link FinalStage}. The first models of each bracket train to the round's goal.
 *
 * @param all the candidates in the order of their turns, and then the yardsticks
 * @param index counts from 0, and is -1 while the plan has no round
 */
record StageRound(FinalsPlan plan, List<Finalist> all, int index) {
  StageRound {
    all = List.copyOf(all);
  }

  StageRound with(List<Finalist> models) {
    return new StageRound(plan, models, index);
  }

  /** The minibatches that its models have at its end. */
  long goal() {
    return plan.goal(index);
  }

  /** Whether no further round is planned yet. A budget of time plans each when it begins. */
  boolean endsPlan() {
    return index == plan.rounds().size() - 1;
  }

  boolean isLast() {
    return goal() >= plan.total();
  }

  /** The number of its models, whether or not they have reached the goal. */
  int models() {
    return plan.contenders(Math.max(0, index)) + plan.yardsticksIn(Math.max(0, index));
  }

  Stream<Finalist> contenders() {
    return all.stream().filter(one -> !one.yardstick() && !one.hasGivenUp());
  }

  Stream<Finalist> yardsticks() {
    return all.stream().filter(one -> one.yardstick() && !one.hasGivenUp());
  }

  /** The candidates that train. After the last round, they are the winners. */
  List<Finalist> field() {
    return Finalist.byBracket(contenders()).stream()
        .flatMap(rivals -> rivals.stream().limit(plan.field(index)))
        .toList();
  }

  /** The most minibatches that any of its models has. */
  long furthest() {
    return behind(Long.MAX_VALUE).stream().mapToLong(Finalist::done).max().orElse(0);
  }

  StageRound shortenedTo(long goal) {
    return new StageRound(plan.shortenedTo(goal), all, index);
  }

  /** Its models that have fewer minibatches. No yardstick trains without a candidate. */
  List<Finalist> behind(long minibatches) {
    List<Finalist> field = field();
    return Stream.concat(
            field.stream(), yardsticks().limit(field.isEmpty() ? 0 : plan.yardsticksIn(index)))
        .filter(one -> one.done() < minibatches)
        .toList();
  }
}
