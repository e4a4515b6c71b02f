/** Turns finished runs into the evidence for a report. */
@NullMarked
package org.actornas.runs.evidence;

import org.jspecify.annotations.NullMarked;
