/**
 * The recipe one-stage. {@link org.actornas.recurrent.recipe.onestage.OneStageRecipe} has its steps
 * in their order.
 */
@NullMarked
package org.actornas.recurrent.recipe.onestage;

import org.jspecify.annotations.NullMarked;
