/** Lets a search learn from the results of an earlier one. */
@NullMarked
package org.actornas.search.warmstart;

import org.jspecify.annotations.NullMarked;
