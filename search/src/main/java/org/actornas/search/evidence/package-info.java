/** Turns finished runs into the evidence for a report. */
@NullMarked
package org.actornas.search.evidence;

import org.jspecify.annotations.NullMarked;
