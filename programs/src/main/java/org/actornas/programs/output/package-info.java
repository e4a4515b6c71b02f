/** Reads the numbers that a program prints. */
@NullMarked
package org.actornas.programs.output;

import org.jspecify.annotations.NullMarked;
