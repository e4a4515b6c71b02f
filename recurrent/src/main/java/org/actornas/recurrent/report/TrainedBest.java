package org.actornas.recurrent.report;

/**
 * The result of training a run's best cell from scratch, as in its result.json.
 *
 * @param epochs the number of training epochs; the last one may be incomplete
 * @param outOfTime whether the time budget ended the training
 */
public record TrainedBest(
    double validPerplexity, double testPerplexity, int epochs, boolean outOfTime) {}
