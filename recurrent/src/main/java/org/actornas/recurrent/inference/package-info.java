/** Generates and scores text with an exported model. */
@NullMarked
package org.actornas.recurrent.inference;

import org.jspecify.annotations.NullMarked;
