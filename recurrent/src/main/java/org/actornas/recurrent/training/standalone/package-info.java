/** Trains a model in a folder of its own, as nas train does. */
@NullMarked
package org.actornas.recurrent.training.standalone;

import org.jspecify.annotations.NullMarked;
