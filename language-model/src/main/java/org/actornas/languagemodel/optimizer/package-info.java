/** The update rules of the weights, as operations of a graph. */
@NullMarked
package org.actornas.languagemodel.optimizer;

import org.jspecify.annotations.NullMarked;
