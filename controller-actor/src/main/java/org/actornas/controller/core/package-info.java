/**
 * The controller as a pure state machine ({@link ControllerCore}), with its settings and
 * checkpoints.
 */
@NullMarked
package org.actornas.controller.core;

import org.jspecify.annotations.NullMarked;
