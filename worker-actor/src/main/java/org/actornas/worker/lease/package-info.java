/** Decides what a worker does with its leases. This package uses no actors or clocks. */
@NullMarked
package org.actornas.worker.lease;

import org.jspecify.annotations.NullMarked;
