/** The settings that the controller follows, and that the readers of its run need too. */
@NullMarked
package org.actornas.runs.plan;

import org.jspecify.annotations.NullMarked;
