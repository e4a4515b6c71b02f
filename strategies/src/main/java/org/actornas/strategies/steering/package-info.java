/** Estimates the numbers that have a bound, and moves architectures into the bounds. */
@NullMarked
package org.actornas.strategies.steering;

import org.jspecify.annotations.NullMarked;
