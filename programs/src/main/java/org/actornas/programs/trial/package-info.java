/** What any trial of a program or a Java method has: its settings, its scoring and its curve. */
@NullMarked
package org.actornas.programs.trial;

import org.jspecify.annotations.NullMarked;
