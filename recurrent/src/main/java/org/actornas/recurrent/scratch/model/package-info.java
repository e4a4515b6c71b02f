/** The language model of one fixed cell. */
@NullMarked
package org.actornas.recurrent.scratch.model;

import org.jspecify.annotations.NullMarked;
