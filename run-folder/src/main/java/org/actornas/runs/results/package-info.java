/** The numbers that a search reports, and the formats of history.jsonl and epochs.csv. */
@NullMarked
package org.actornas.runs.results;

import org.jspecify.annotations.NullMarked;
