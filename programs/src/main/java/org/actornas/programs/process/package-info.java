/** Starts, supervises and ends the processes of a program. */
@NullMarked
package org.actornas.programs.process;

import org.jspecify.annotations.NullMarked;
