package org.actornas.analysis.report;

import java.util.List;
import org.actornas.analysis.evidence.RunEvidence;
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

  /** Returns a number of the {@link RunEvidence#leaders}; NaN where there is none. */
  static double[] values(RunEvidence run, String name) {
    return run.leaders().stream()
        .mapToDouble(best -> best.map(one -> one.result().number(name)).orElse(Double.NaN))
        .toArray();
  }
}
