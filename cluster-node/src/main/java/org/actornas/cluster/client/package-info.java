/** Sends a user's requests to a running cluster and shows the answers. */
@NullMarked
package org.actornas.cluster.client;

import org.jspecify.annotations.NullMarked;
