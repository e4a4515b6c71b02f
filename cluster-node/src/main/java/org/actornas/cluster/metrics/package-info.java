/** Provides the metrics of a node in the format of Prometheus. */
@NullMarked
package org.actornas.cluster.metrics;

import org.jspecify.annotations.NullMarked;
