/** What all benchmarks share: starting processes, timing rounds, and results. */
@NullMarked
package org.actornas.benchmarks.harness;

import org.jspecify.annotations.NullMarked;
