/** The format in which a run keeps the code, the text and the data that were submitted with it. */
@NullMarked
package org.actornas.runs.snapshots;

import org.jspecify.annotations.NullMarked;
