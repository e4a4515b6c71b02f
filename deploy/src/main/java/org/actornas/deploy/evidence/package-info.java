/** Reads run folders for listings, the web page and reports. Reports use only finished runs. */
@NullMarked
package org.actornas.deploy.evidence;

import org.jspecify.annotations.NullMarked;
