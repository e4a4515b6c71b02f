/** Runs blocking calls for an actor. */
@NullMarked
package org.actornas.protocol.calls;

import org.jspecify.annotations.NullMarked;
