/**
 * How a search uses several workers: rounds of shared training, their speeds, and what limits them.
 */
@NullMarked
package org.actornas.controller.scaling;

import org.jspecify.annotations.NullMarked;
