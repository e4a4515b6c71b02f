/** The workers that train one model together: who they are, how many, and when they change. */
@NullMarked
package org.actornas.controller.team;

import org.jspecify.annotations.NullMarked;
