/** Warnings about settings that have no effect, or an unexpected one. */
@NullMarked
package org.actornas.search.notes;

import org.jspecify.annotations.NullMarked;
