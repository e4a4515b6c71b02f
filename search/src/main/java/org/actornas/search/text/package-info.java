/** Prepares text for people. It prints nothing, so each package may use it. */
@NullMarked
package org.actornas.search.text;

import org.jspecify.annotations.NullMarked;
