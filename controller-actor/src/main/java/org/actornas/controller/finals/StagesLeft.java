package org.actornas.controller.finals;

/**
 * The work that a search still has after its epochs.
 *
 * @param races the tasks that score candidates
 * @param passes their passes over the validation data
 * @param retrainings the candidates that are trained briefly
 * @param steps the steps of the busiest worker in the {@link FinalStage}
 */
public record StagesLeft(int races, double passes, int retrainings, double steps) {}
