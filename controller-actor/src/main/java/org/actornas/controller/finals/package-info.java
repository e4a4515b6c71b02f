/** What follows the last epoch: scoring the final candidates, and training the result. */
@NullMarked
package org.actornas.controller.finals;

import org.jspecify.annotations.NullMarked;
