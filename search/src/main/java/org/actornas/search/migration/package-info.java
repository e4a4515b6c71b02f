/**
 * Lifts what an earlier release has stored to today's form when a run is opened: its configuration
 * ({@link StoredConfig}), its identity ({@link StoredIdentity}) and the state in its checkpoint
 * ({@link StoredState}). Lifting changes no file.
 */
@NullMarked
package org.actornas.search.migration;

import org.jspecify.annotations.NullMarked;
