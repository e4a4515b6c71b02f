/** The training of one model: its settings, its trainer, its checkpoints and its scores. */
@NullMarked
package org.actornas.languagemodel.training;

import org.jspecify.annotations.NullMarked;
