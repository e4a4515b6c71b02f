/** Starts the actors of a search, on one machine or on the nodes of a cluster. */
@NullMarked
package org.actornas.search;

import org.jspecify.annotations.NullMarked;
