package org.actornas.programs;

import java.util.function.Consumer;
import java.util.function.Supplier;
import org.actornas.programs.EvaluationMethod.StepListener;
import org.actornas.protocol.work.Report;

/**
 * Reads the lines of one attempt. What stderr has counts only if stdout lacks it.
 *
 * @param result supplies the result after the last line
 */
record OutputReading(Consumer<String> stdout, Consumer<String> stderr, Supplier<Report> result) {
  private static final String SOURCE = "The program printed";

  static OutputReading of(Scoring scoring, StepListener steps) {
    if (scoring.takesLastReward()) {
      return ofReward(scoring.stepName(), steps);
    }
    OutputReading numbers = ofNumbers(scoring, steps);
    return scoring.named()
        ? numbers
        : numbers.failingWith(ofReward(scoring.stepName(), (step, result) -> {}));
  }

  private OutputReading failingWith(OutputReading guard) {
    return new OutputReading(
        stdout.andThen(guard.stdout),
        stderr.andThen(guard.stderr),
        () -> {
          Report own = result.get();
          Report last = guard.result.get();
          return last.hasFailed() ? last : own;
        });
  }

  private static OutputReading ofReward(String stepName, StepListener steps) {
    PrintedResult printed = new PrintedResult(stepName, steps);
    // The order between the two streams is unknown, so only stdout reports steps.
    PrintedResult logged = new PrintedResult(stepName, (step, result) -> {});
    return new OutputReading(
        printed::readLine,
        logged::readLine,
        () -> (!printed.hasResult() && logged.hasResult() ? logged : printed).result());
  }

  private static OutputReading ofNumbers(Scoring scoring, StepListener steps) {
    Tally printed = new Tally(scoring, SOURCE, steps);
    Tally logged =
        new Tally(
            scoring,
            SOURCE,
            scoring.named() ? new LoggedSteps(printed, steps) : (step, result) -> {});
    PrintedNumbers stdout = new PrintedNumbers(scoring, printed, steps);
    PrintedNumbers stderr = new PrintedNumbers(scoring, logged, steps);
    return new OutputReading(
        stdout::readLine,
        stderr::readLine,
        () -> {
          stdout.flush();
          stderr.flush();
          return printed.result(logged);
        });
  }

  /** Passes on the steps of stderr, where Python's logging writes, until stdout has one. */
  private record LoggedSteps(Tally stdout, StepListener steps) implements StepListener {
    @Override
    public void reached(long step, Report result) {
      if (!stdout.hasSteps()) {
        steps.reached(step, result);
      }
    }

    @Override
    public void measured(double step, double reward) {
      if (!stdout.hasSteps()) {
        steps.measured(step, reward);
      }
    }
  }
}
