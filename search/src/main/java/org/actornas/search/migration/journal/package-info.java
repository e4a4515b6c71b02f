/** Imports a search that has a journal. Its shared weights are merged as its store merged them. */
@NullMarked
package org.actornas.search.migration.journal;

import org.jspecify.annotations.NullMarked;
