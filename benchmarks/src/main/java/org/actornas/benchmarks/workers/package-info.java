/** What further workers give, with real nodes and in a simulation. */
@NullMarked
package org.actornas.benchmarks.workers;

import org.jspecify.annotations.NullMarked;
