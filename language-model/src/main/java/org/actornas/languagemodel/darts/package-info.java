/** The mixture of all cells that DARTS trains, and the gradients of its choices. */
@NullMarked
package org.actornas.languagemodel.darts;

import org.jspecify.annotations.NullMarked;
