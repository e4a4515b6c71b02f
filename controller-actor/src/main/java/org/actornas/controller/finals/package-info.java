/**
 * What follows the last epoch: scoring the final candidates, and training the best from scratch.
 */
@NullMarked
package org.actornas.controller.finals;

import org.jspecify.annotations.NullMarked;
