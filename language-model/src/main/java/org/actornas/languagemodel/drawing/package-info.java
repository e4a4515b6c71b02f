/** Draws cells. */
@NullMarked
package org.actornas.languagemodel.drawing;

import org.jspecify.annotations.NullMarked;
