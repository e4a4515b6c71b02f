/** The data of finished runs, as input for the measures and the report. */
@NullMarked
package org.actornas.analysis.evidence;

import org.jspecify.annotations.NullMarked;
