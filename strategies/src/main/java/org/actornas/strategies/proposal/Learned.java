package org.actornas.strategies.proposal;

import org.actornas.runs.results.PolicyUpdate;

/**
 * The result of {@link SearchStrategy#learn}.
 *
 * @param meanWeight the mean importance weight of the architectures; 1 if the policy has not
 *     changed since it sampled them
 */
public record Learned(PolicyUpdate update, double meanWeight) {}
