/** Loops over the time steps of a minibatch, for TensorFlow's executor and for its compiler. */
@NullMarked
package org.actornas.languagemodel.scan;

import org.jspecify.annotations.NullMarked;
