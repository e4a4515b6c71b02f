/** Leases tasks to workers, and takes them back from workers that fail. */
@NullMarked
package org.actornas.controller.lease;

import org.jspecify.annotations.NullMarked;
