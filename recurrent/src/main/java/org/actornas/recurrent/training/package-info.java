/** Trains cells from scratch and writes their checkpoints, logs and curves. */
@NullMarked
package org.actornas.recurrent.training;

import org.jspecify.annotations.NullMarked;
