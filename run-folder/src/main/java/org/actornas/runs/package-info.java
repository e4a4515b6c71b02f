/** The files of a run, and {@link org.actornas.runs.Run}, which reads them. */
@NullMarked
package org.actornas.runs;

import org.jspecify.annotations.NullMarked;
