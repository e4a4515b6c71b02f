/** The time that a cell takes for a token, as an objective or a constraint. */
@NullMarked
package org.actornas.recurrent.speed;

import org.jspecify.annotations.NullMarked;
