package org.actornas.runs.plan;

/**
 * The work of a problem's tasks, in any one unit. The estimate of the time left needs their ratios.
 *
 * @param minibatch a minibatch of shared training
 * @param evaluation an evaluation in a controller step
 * @param pass the scoring of a candidate on all validation data
 * @param retraining the training of a candidate from scratch
 * @param finalsMinibatch a minibatch of the finals
 */
public record TaskSizes(
    double minibatch, double evaluation, double pass, double retraining, double finalsMinibatch) {
  /** Only the finals take time after the epochs, and their minibatches are like all others. */
  public static final TaskSizes UNKNOWN = new TaskSizes(1, 1, 0, 0, 1);
}
