/** Trials, and the objectives that rank them. */
@NullMarked
package org.actornas.protocol.trial;

import org.jspecify.annotations.NullMarked;
