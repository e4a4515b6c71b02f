/** How well races and shared weights rank cells. */
@NullMarked
package org.actornas.benchmarks.ranking;

import org.jspecify.annotations.NullMarked;
