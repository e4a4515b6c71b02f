/** What all parts of the controller speak of: tasks, events and their effects. */
@NullMarked
package org.actornas.controller.task;

import org.jspecify.annotations.NullMarked;
