/**
 * Saves state on disk. Each file changes atomically. A fence lets only one leader at a time change
 * the files of a run.
 */
@NullMarked
package org.actornas.checkpoint;

import org.jspecify.annotations.NullMarked;
