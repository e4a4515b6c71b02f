/**
 * Exports a trained cell to files for other programs: the weights, the vocabulary, the result, a
 * SavedModel and a PyTorch module.
 */
@NullMarked
package org.actornas.languagemodel.export;

import org.jspecify.annotations.NullMarked;
