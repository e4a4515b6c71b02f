/** Reads configurations: merges their sources, validates them and converts them to settings. */
@NullMarked
package org.actornas.search.config;

import org.jspecify.annotations.NullMarked;
