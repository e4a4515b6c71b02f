package org.actornas.languagemodel.training.lease;

import java.util.function.Function;
import org.actornas.checkpoint.Identity;
import org.actornas.runs.plan.FinalsPlan;

/**
 * How much a search trains single models.
 *
 * @param identity gives the identity of a {@code nas train} with the search's settings, for the
 *     hash of a corpus
 */
public record Trainings(
    FinalsPlan.Limits finals, int retrainingEpochs, Function<String, Identity> identity) {}
