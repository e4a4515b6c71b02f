/** Transfers of weights and of code snapshots. */
@NullMarked
package org.actornas.benchmarks.transfers;

import org.jspecify.annotations.NullMarked;
