/** What a search expects to gain from an architecture. */
@NullMarked
package org.actornas.strategies.predictor;

import org.jspecify.annotations.NullMarked;
