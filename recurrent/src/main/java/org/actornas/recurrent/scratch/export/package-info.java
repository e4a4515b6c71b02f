/**
 * Exports a trained cell to files for other programs: the weights, the vocabulary, the result and a
 * SavedModel.
 */
@NullMarked
package org.actornas.recurrent.scratch.export;

import org.jspecify.annotations.NullMarked;
