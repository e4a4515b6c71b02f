/** The search strategies, which decide what to evaluate next, given the results so far. */
@NullMarked
package org.actornas.strategies;

import org.jspecify.annotations.NullMarked;
