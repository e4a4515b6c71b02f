/**
 * The whole graphs that train, evaluate and serve a model. {@link Prediction} leads from the tokens
 * to the loss.
 */
@NullMarked
package org.actornas.languagemodel.graph;

import org.jspecify.annotations.NullMarked;
