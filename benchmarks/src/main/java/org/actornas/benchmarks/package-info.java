/** Measures the speed and memory use of actor-nas against baselines. */
@NullMarked
package org.actornas.benchmarks;

import org.jspecify.annotations.NullMarked;
