/**
 * The time of a model: estimated for its training, and measured for a token as an objective or a
 * constraint.
 */
@NullMarked
package org.actornas.languagemodel.speed;

import org.jspecify.annotations.NullMarked;
