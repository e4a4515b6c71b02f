/** What further workers give, in a simulation. */
@NullMarked
package org.actornas.benchmarks.workers;

import org.jspecify.annotations.NullMarked;
