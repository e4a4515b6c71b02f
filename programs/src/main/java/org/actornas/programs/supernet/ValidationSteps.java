package org.actornas.programs.supernet;

/**
 * Says when a training validates its model. The distances grow, because an early best is brief and
 * a late one is broad. No clock takes part, so a training repeats.
 *
 * @param cost the minibatches of training that take as long as a validation
 * @param pass the minibatches of one pass over the training data, before which no model overfits
 */
record ValidationSteps(double cost, double pass) {
  private static final int LEAST_DISTANCE = 5;
  private static final double GROWTH = 0.2;

  /** Training usually takes at least this many times as long as validating. */
  private static final int TRAINING_PER_VALIDATION = 10;

  /** Returns the first step with a validation after so many minibatches. */
  long after(long minibatches) {
    double step = 0;
    while (step <= minibatches || step < Math.min(pass, Integer.MAX_VALUE)) {
      double early = Math.max(step / 2, Math.max(pass, cost));
      double affordable = Math.min(TRAINING_PER_VALIDATION * cost, early);
      step += Math.rint(Math.max(Math.max(LEAST_DISTANCE, GROWTH * step), affordable));
    }
    return (long) step;
  }
}
