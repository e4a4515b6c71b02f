/** Writes log events to the console and, as JSON lines, to the run's folder. */
@NullMarked
package org.actornas.search.logging;

import org.jspecify.annotations.NullMarked;
