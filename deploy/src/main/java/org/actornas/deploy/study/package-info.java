/**
 * Runs one search for each combination of strategy and seed, so that the strategies can be compared
 * as in the paper by Adam and Lorraine.
 */
@NullMarked
package org.actornas.deploy.study;

import org.jspecify.annotations.NullMarked;
