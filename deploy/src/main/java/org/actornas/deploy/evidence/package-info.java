/** Turns finished runs into the evidence for a report. */
@NullMarked
package org.actornas.deploy.evidence;

import org.jspecify.annotations.NullMarked;
