/**
 * What the controller knows of any strategy: {@link SearchStrategy}, the values that it takes and
 * gives, and the proposals that need no strategy.
 */
@NullMarked
package org.actornas.strategies.proposal;

import org.jspecify.annotations.NullMarked;
