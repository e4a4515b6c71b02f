/** Trials that run on while their search has no leader. */
@NullMarked
package org.actornas.search.kept;

import org.jspecify.annotations.NullMarked;
