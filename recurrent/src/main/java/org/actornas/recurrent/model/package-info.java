/** The language model whose weights all cells share. */
@NullMarked
package org.actornas.recurrent.model;

import org.jspecify.annotations.NullMarked;
