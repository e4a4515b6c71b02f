/** Creates the certificates of a cluster's nodes, and checks them when a node starts. */
@NullMarked
package org.actornas.cluster.security;

import org.jspecify.annotations.NullMarked;
