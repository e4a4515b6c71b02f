/** The cost of a checkpoint. */
@NullMarked
package org.actornas.benchmarks.checkpoints;

import org.jspecify.annotations.NullMarked;
