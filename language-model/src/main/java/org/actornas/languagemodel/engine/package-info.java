/** The engine that trains and scores cells on a worker. */
@NullMarked
package org.actornas.languagemodel.engine;

import org.jspecify.annotations.NullMarked;
