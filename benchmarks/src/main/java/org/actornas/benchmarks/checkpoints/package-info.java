/** The cost of checkpoints, and the time of a recovery. */
@NullMarked
package org.actornas.benchmarks.checkpoints;

import org.jspecify.annotations.NullMarked;
