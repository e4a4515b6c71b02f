/** The paper's problem: the search for a recurrent cell of a language model. */
@NullMarked
package org.actornas.languagemodel;

import org.jspecify.annotations.NullMarked;
