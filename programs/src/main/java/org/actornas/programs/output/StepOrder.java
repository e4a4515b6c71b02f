package org.actornas.programs.output;

import org.actornas.programs.trial.EvaluationMethod;
import org.actornas.programs.trial.Scoring;

/** Notices if the steps of one attempt start again, as in each fold of a cross-validation. */
public final class StepOrder {
  private static final String REMEDY =
      "Report a step that only rises, or choose one with evaluation.step-name or evaluation.step-pattern";

  private final Scoring scoring;
  private final EvaluationMethod.StepListener listener;
  private double last = Double.NaN;
  private double highest = Double.NEGATIVE_INFINITY;
  private boolean hasRestarted;

  public StepOrder(Scoring scoring, EvaluationMethod.StepListener listener) {
    this.scoring = scoring;
    this.listener = listener;
  }

  /**
   * Passes on a step's reward. One step back is no restart: programs repeat their best step last.
   */
  public synchronized void measured(double step, double reward) {
    if (step > last && step <= highest && !hasRestarted) {
      hasRestarted = true;
      if (scoring.usesSteps()) {
        listener.rejected(
            "the steps start again, as with folds or phases, so early stopping or score = best would mix the parts. "
                + REMEDY);
      } else {
        listener.doubted(
            "the steps start again within a trial, so its curve mixes the parts. The last value counts. "
                + REMEDY);
      }
    }
    last = step;
    highest = Math.max(highest, step);
    listener.measured(step, reward);
  }

  synchronized boolean hasSteps() {
    return !Double.isNaN(last);
  }

  synchronized boolean hasRestarted() {
    return hasRestarted;
  }
}
