/** Trains a model for a search, one lease at a time. */
@NullMarked
package org.actornas.languagemodel.training.lease;

import org.jspecify.annotations.NullMarked;
