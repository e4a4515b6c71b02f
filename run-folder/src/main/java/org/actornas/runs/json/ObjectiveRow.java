package org.actornas.runs.json;

import org.actornas.controller.search.Metric;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objective.Goal;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Objectives.Span;

/**
 * The main objective in HTTP answers, and which of its values can be compared.
 *
 * @param label the name where space is short
 */
public record ObjectiveRow(String name, String label, String goal, int decimals, String span) {
  public static ObjectiveRow of(Objectives all) {
    Objective main = all.main();
    return new ObjectiveRow(
        main.name(),
        Metric.shortName(main),
        main.goal().label(),
        main.decimals(),
        all.span().label());
  }

  public Objectives objectives() {
    return new Objectives(
        new Objective(name, goal.equals(Goal.MIN.label()) ? Goal.MIN : Goal.MAX, decimals),
        span.equals(Span.STAGE.label()) ? Span.STAGE : Span.SEARCH);
  }
}
