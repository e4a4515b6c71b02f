/** Tensors and operations from which the other packages build their graphs. */
@NullMarked
package org.actornas.languagemodel.ops;

import org.jspecify.annotations.NullMarked;
