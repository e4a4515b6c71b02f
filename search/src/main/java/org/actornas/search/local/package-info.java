/** Runs a search or a training run in this process. */
@NullMarked
package org.actornas.search.local;

import org.jspecify.annotations.NullMarked;
