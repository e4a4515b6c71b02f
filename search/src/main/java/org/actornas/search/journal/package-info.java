/**
 * Reads the shared weights of a search that has a journal, by merging its pushes as its store did.
 */
@NullMarked
package org.actornas.search.journal;

import org.jspecify.annotations.NullMarked;
