package org.actornas.programs.output;

import java.util.stream.Stream;
import org.actornas.programs.trial.EvaluationMethod.StepListener;
import org.actornas.programs.trial.Scoring;
import org.actornas.protocol.work.Report;

/** Reads the lines of one attempt. */
public record OutputReading(PrintedResult stdout, PrintedResult stderr) {
  public static OutputReading of(Scoring scoring, StepListener steps) {
    PrintedResult stdout = new PrintedResult(scoring, steps, steps);
    // The order between the streams is unknown, so stderr, where Python's logging writes, reports
    // only the steps of a named objective, and only until stdout has one.
    StepListener logged =
        new StepListener() {
          @Override
          public void reached(long step, Report result) {
            if (scoring.named() && !stdout.hasSteps()) {
              steps.reached(step, result);
            }
          }

          @Override
          public void measured(double step, double reward) {
            if (scoring.named() && !stdout.hasSteps()) {
              steps.measured(step, reward);
            }
          }

          @Override
          public void doubted(String reason) {
            if (scoring.named() && !stdout.hasSteps()) {
              steps.doubted(reason);
            }
          }

          @Override
          public void rejected(String reason) {
            if (scoring.named() && !stdout.hasSteps()) {
              steps.rejected(reason);
            }
          }

          @Override
          public void sawUnit(String name, String unit) {
            if (scoring.named() && !stdout.hasSteps()) {
              steps.sawUnit(name, unit);
            }
          }
        };
    return new OutputReading(stdout, new PrintedResult(scoring, logged, steps));
  }

  /**
   * Returns the result of a trial that its program has given up, like one that is stopped early.
   */
  public Report pruned() {
    return Stream.concat(Stream.of(result()), stdout.tally().lastStep().stream())
        .filter(report -> !report.hasFailed())
        .findFirst()
        .map(Report::asLast)
        .orElse(
            Report.failed("The program has pruned the trial before it had a result.").asInvalid());
  }

  /** Returns the result after the last line. */
  public Report result() {
    return stdout.result(stderr);
  }
}
