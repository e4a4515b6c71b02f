/** The user's command: its words, placeholders and paths. */
@NullMarked
package org.actornas.programs.command;

import org.jspecify.annotations.NullMarked;
