/** How a language model is searched and trained: what all recipes answer. */
@NullMarked
package org.actornas.recurrent.recipe;

import org.jspecify.annotations.NullMarked;
