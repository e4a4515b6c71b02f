/** Starts and stops searches, and manages the folders of their runs. */
@NullMarked
package org.actornas.search;

import org.jspecify.annotations.NullMarked;
