/** The recipes fixed, bounded and parts, whose finalists train from scratch. */
@NullMarked
package org.actornas.languagemodel.recipe.retrain;

import org.jspecify.annotations.NullMarked;
