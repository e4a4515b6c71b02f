/** The speed of training steps, of the policy and of the actors. */
@NullMarked
package org.actornas.benchmarks.steps;

import org.jspecify.annotations.NullMarked;
