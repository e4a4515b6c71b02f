/** Prepares text for people. It prints nothing, so each package may use it. */
@NullMarked
package org.actornas.deploy.text;

import org.jspecify.annotations.NullMarked;
