package org.actornas.worker.engine;

import org.actornas.protocol.architecture.CellOutput;
import org.actornas.worker.model.ModelSettings;
import org.actornas.worker.scratch.ScratchSettings;

/**
 * The settings of a worker's engine.
 *
 * @param model the sizes of the shared model, and of the minibatches in shared training
 * @param output the nodes whose mean is a cell's output
 * @param evaluationStreams the number of parallel streams in a validation minibatch
 * @param scoringStreams the number of parallel streams in which the whole validation split is
 *     scored
 * @param evaluatesChoices whether an evaluation also computes a gradient for each possible choice,
 *     which some strategies learn from
 * @param scratch the settings of training from scratch, without a time budget
 */
public record EngineSettings(
    ModelSettings model,
    CellOutput output,
    int evaluationStreams,
    int scoringStreams,
    boolean evaluatesChoices,
    ScratchSettings scratch) {}
