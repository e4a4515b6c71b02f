/** Brings the log lines of all nodes into the folders of their runs. */
@NullMarked
package org.actornas.cluster.log;

import org.jspecify.annotations.NullMarked;
