package org.actornas.runs.json;

import java.util.List;
import org.actornas.protocol.trial.Objective;
import org.actornas.protocol.trial.Objective.Goal;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Objectives.Span;
import org.actornas.runs.results.Metric;

/**
 * An objective in HTTP answers, and which of its values can be compared.
 *
 * @param label the name where space is short
 */
public record ObjectiveRow(String name, String label, String goal, int decimals, String span) {
  public static ObjectiveRow of(Objectives all) {
    return each(all).get(0);
  }

  /** The main objective and the others. */
  public static List<ObjectiveRow> each(Objectives all) {
    return all.all().stream()
        .map(
            one ->
                new ObjectiveRow(
                    one.name(),
                    Metric.shortName(one),
                    one.goal().label(),
                    one.decimals(),
                    all.span().label()))
        .toList();
  }

  public Objectives objectives() {
    if (equals(of(Objectives.PERPLEXITY))) {
      return Objectives.PERPLEXITY; // no other objective of this name has its label
    }
    return new Objectives(
        new Objective(name, goal.equals(Goal.MIN.label()) ? Goal.MIN : Goal.MAX, decimals),
        span.equals(Span.STAGE.label()) ? Span.STAGE : Span.SEARCH);
  }
}
