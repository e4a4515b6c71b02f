/**
 * Runs a node of a cluster. A core node hosts the searches, a worker node runs workers, and each
 * node has a web server.
 */
@NullMarked
package org.actornas.cluster;

import org.jspecify.annotations.NullMarked;
