/** The files that travel: snapshots of the user's code, and what trials write. */
@NullMarked
package org.actornas.programs.files;

import org.jspecify.annotations.NullMarked;
