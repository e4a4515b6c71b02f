/**
 * What a node has for the searches of its cluster: their folders, settings and weight transfers.
 */
@NullMarked
package org.actornas.cluster.hosting;

import org.jspecify.annotations.NullMarked;
