/** Turns a configuration into a problem, and the problem into the parts of a search. */
@NullMarked
package org.actornas.search.problem;

import org.jspecify.annotations.NullMarked;
