/** The speed of training steps. */
@NullMarked
package org.actornas.benchmarks.steps;

import org.jspecify.annotations.NullMarked;
