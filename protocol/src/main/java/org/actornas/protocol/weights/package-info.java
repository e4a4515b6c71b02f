/** The blocks of shared weights, and the supernet that names them. */
@NullMarked
package org.actornas.protocol.weights;

import org.jspecify.annotations.NullMarked;
