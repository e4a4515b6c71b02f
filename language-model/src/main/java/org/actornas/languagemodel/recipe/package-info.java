/** How a language model is searched and trained: what all recipes answer. */
@NullMarked
package org.actornas.languagemodel.recipe;

import org.jspecify.annotations.NullMarked;
