/** Evaluates an architecture with a user-supplied program. */
@NullMarked
package org.actornas.programs;

import org.jspecify.annotations.NullMarked;
