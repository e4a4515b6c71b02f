package org.actornas.languagemodel.graph;

import org.actornas.languagemodel.form.Parts;
import org.actornas.text.corpus.Minibatch;

/**
 * What one step of training reads, besides the weights and the cell.
 *
 * @param used the parts of the graph that are turned on
 * @param counter a number that seeds the dropout masks. It must be different for each step of a run
 */
public record StepInput(Minibatch minibatch, Parts used, float rate, long counter) {}
