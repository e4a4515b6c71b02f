/** The language model of one fixed cell. */
@NullMarked
package org.actornas.languagemodel.training.model;

import org.jspecify.annotations.NullMarked;
