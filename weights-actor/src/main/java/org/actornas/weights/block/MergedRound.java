package org.actornas.weights.block;

import org.actornas.protocol.weights.OptimizerState;

/**
 * A round that the store has applied.
 *
 * @param trend the course of the loss, including this round
 * @param hasBraked whether the store has lowered its momentum, because training diverges
 */
public record MergedRound(
    int pushes, OuterRule rule, OptimizerState.Trend trend, boolean hasBraked) {}
