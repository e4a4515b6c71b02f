/** What a search expects to gain from an architecture. */
@NullMarked
package org.actornas.controller.predictor;

import org.jspecify.annotations.NullMarked;
