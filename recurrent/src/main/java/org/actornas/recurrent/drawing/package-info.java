/** Draws cells. */
@NullMarked
package org.actornas.recurrent.drawing;

import org.jspecify.annotations.NullMarked;
