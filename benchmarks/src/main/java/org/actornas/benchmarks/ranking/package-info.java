/** The table of trained cells, on which strategies are compared. */
@NullMarked
package org.actornas.benchmarks.ranking;

import org.jspecify.annotations.NullMarked;
