package org.actornas.analysis.evidence;

import org.actornas.protocol.architecture.Architecture;

/**
 * A cell that was trained from scratch on a short budget. All cells of a study get the same budget.
 *
 * @param sharedPerplexity the perplexity on the whole validation split, under the run's shared
 *     weights
 * @param perplexity the perplexity on the whole validation split, after training from scratch
 */
public record Retrained(Architecture architecture, double sharedPerplexity, double perplexity) {}
