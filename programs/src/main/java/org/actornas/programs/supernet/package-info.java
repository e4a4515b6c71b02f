/** Trains and evaluates the supernet of a long-lived program. See docs/protocol.md. */
@NullMarked
package org.actornas.programs.supernet;

import org.jspecify.annotations.NullMarked;
