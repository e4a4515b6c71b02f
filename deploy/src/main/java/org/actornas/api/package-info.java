/**
 * Runs searches inside a Java program.
 *
 * <p>{@link org.actornas.api.SearchBuilder} describes and starts a search. The program implements
 * an {@link org.actornas.api.Evaluator}, which evaluates the architectures.
 *
 * <p>This package follows semantic versioning. All other packages may change in any release.
 */
@NullMarked
package org.actornas.api;

import org.jspecify.annotations.NullMarked;
