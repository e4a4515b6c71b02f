package org.actornas.programs.output;

import org.actornas.programs.trial.EvaluationMethod;

/** Warns if the steps of one attempt start again, as in each fold of a cross-validation. */
public final class StepOrder {
  private final EvaluationMethod.StepListener listener;
  private double last = Double.NaN;
  private double highest = Double.NEGATIVE_INFINITY;

  public StepOrder(EvaluationMethod.StepListener listener) {
    this.listener = listener;
  }

  /**
   * Passes on a step's reward. One step back is no restart: programs repeat their best step last.
   */
  public synchronized void measured(double step, double reward) {
    if (step > last && step <= highest) {
      listener.doubted(
          "the steps start again within a trial, as with folds or phases, so the curve, early stopping and score = best mix the parts. Report a step that only rises, or choose one with evaluation.step-name or evaluation.step-pattern. To count only a final mean, give the objective a pattern for its line");
    }
    last = step;
    highest = Math.max(highest, step);
    listener.measured(step, reward);
  }

  synchronized boolean hasSteps() {
    return !Double.isNaN(last);
  }
}
