package org.actornas.languagemodel.training;

import java.util.List;
import org.actornas.languagemodel.training.model.WeightSet;
import org.jspecify.annotations.Nullable;

/**
 * The state of a training run. A run that resumes from it gives the same weights as a run that
 * never stopped.
 *
 * @param carry the hidden state before the next minibatch, as a row-major matrix with one row per
 *     stream
 * @param bestScore the score of {@code best} on the validation split
 * @param weights the current weights
 * @param averages the running average of the weights, or else their mean over the last steps of a
 *     lease; null if there is neither
 * @param best the weights with the best score; null before the first epoch ends
 * @param moments the first and the second moments of AdamW; empty with SGD
 */
@SuppressWarnings("ArrayRecordComponent") // read-only by convention
public record Checkpoint(
    TrainingProgress progress,
    float[] carry,
    SplitScore bestScore,
    WeightSet weights,
    @Nullable WeightSet averages,
    @Nullable WeightSet best,
    List<WeightSet> moments) {}
