/** How a language model is searched and trained: the recipe, and the contest of its finals. */
@NullMarked
package org.actornas.recurrent.recipe;

import org.jspecify.annotations.NullMarked;
