/** Generates and scores text with an exported model. */
@NullMarked
package org.actornas.languagemodel.inference;

import org.jspecify.annotations.NullMarked;
