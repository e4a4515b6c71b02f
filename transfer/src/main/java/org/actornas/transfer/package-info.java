/**
 * Transfers bulk data between nodes over dedicated connections: shared weights and the working
 * folders of programs.
 */
@NullMarked
package org.actornas.transfer;

import org.jspecify.annotations.NullMarked;
