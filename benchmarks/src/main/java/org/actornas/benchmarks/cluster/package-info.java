/** What a cluster of real processes on this machine needs for its work. */
@NullMarked
package org.actornas.benchmarks.cluster;

import org.jspecify.annotations.NullMarked;
