/**
 * The recipe one-stage. {@link org.actornas.languagemodel.recipe.onestage.OneStageRecipe} has its
 * steps in their order.
 */
@NullMarked
package org.actornas.languagemodel.recipe.onestage;

import org.jspecify.annotations.NullMarked;
