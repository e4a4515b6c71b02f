/** The language model whose weights all cells share. */
@NullMarked
package org.actornas.languagemodel.model;

import org.jspecify.annotations.NullMarked;
