/** The time and the quality of the demo. */
@NullMarked
package org.actornas.benchmarks.demo;

import org.jspecify.annotations.NullMarked;
