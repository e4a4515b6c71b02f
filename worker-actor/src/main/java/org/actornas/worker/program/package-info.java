/** Evaluates an architecture with a user-supplied program. */
@NullMarked
package org.actornas.worker.program;

import org.jspecify.annotations.NullMarked;
