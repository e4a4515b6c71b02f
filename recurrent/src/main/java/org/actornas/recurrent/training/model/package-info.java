/** The language model of one fixed cell. */
@NullMarked
package org.actornas.recurrent.training.model;

import org.jspecify.annotations.NullMarked;
