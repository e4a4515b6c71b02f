/** Dropout and the other regularization of a training. */
@NullMarked
package org.actornas.languagemodel.dropout;

import org.jspecify.annotations.NullMarked;
