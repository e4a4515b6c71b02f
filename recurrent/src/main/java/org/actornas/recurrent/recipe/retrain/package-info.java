/** The recipes fixed, bounded and parts, whose finalists train from scratch. */
@NullMarked
package org.actornas.recurrent.recipe.retrain;

import org.jspecify.annotations.NullMarked;
