/** The engine that trains and scores cells on a worker. */
@NullMarked
package org.actornas.recurrent.engine;

import org.jspecify.annotations.NullMarked;
