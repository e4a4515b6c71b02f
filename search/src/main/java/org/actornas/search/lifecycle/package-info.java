/** Creates, amends, opens and finishes runs ({@link LifeCycle}). */
@NullMarked
package org.actornas.search.lifecycle;

import org.jspecify.annotations.NullMarked;
