package org.actornas.controller.task;

/**
 * A controller step whose rewards arrived too late.
 *
 * @param staleness the number of policy updates since the cells were sampled
 */
public record StaleStep(Task.Evaluation task, long staleness) {}
