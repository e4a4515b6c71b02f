/** Trains and evaluates the supernet of a long-lived program. See docs/protocol.md. */
@NullMarked
package org.actornas.worker.supernet;

import org.jspecify.annotations.NullMarked;
