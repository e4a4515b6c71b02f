/** A user's supernet, and smaller models. */
@NullMarked
package org.actornas.benchmarks.supernet;

import org.jspecify.annotations.NullMarked;
