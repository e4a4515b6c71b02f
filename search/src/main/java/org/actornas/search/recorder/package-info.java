/** Writes and reads the files of a run: its record and its checkpoints. */
@NullMarked
package org.actornas.search.recorder;

import org.jspecify.annotations.NullMarked;
