package org.actornas.analysis.report;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.actornas.analysis.evidence.RunEvidence;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.trial.Ranking;
import org.actornas.protocol.trial.Trial;
import org.actornas.protocol.work.Report;

/**
 * Follows the numbers that trials report besides the objective, such as a test score, for the
 * architecture that is the best so far.
 */
final class FurtherNumbers {
  private FurtherNumbers() {}

  /** The names of the numbers, in the order in which they were reported. */
  static List<String> names(Study study) {
    return study.trials().stream()
        .map(Trial::result)
        .filter(Report::isComplete)
        .flatMap(report -> report.numbers().stream())
        .map(Report.NamedNumber::name)
        .distinct()
        .filter(name -> !name.equals(study.terms().objective().name()))
        .toList();
  }

  /**
   * Returns the best architecture after each trial, with the means of its repeats. There is none
   * until a trial is complete and meets the constraints.
   */
  static List<Optional<Trial>> leaders(RunEvidence run) {
    Objectives objectives = run.terms().objectives();
    Ranking ranking = new Ranking(objectives);
    List<Optional<Trial>> leaders = new ArrayList<>();
    for (Trial trial : run.trials()) {
      var unused = ranking.add(trial);
      leaders.add(
          ranking
              .best()
              .map(Ranking.Entry::trial)
              .filter(best -> objectives.accepts(best.result())));
    }
    return leaders;
  }

  /** Returns a number of the {@link #leaders}; NaN where there is none. */
  static double[] values(RunEvidence run, String name) {
    return leaders(run).stream()
        .mapToDouble(best -> best.map(one -> one.result().number(name)).orElse(Double.NaN))
        .toArray();
  }
}
