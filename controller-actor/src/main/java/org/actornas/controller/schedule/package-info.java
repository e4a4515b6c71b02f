/**
 * What a search does next. {@link SearchSchedule} lists its stages, and {@link SharedWeightsSearch}
 * is the loop of the paper.
 */
@NullMarked
package org.actornas.controller.schedule;

import org.jspecify.annotations.NullMarked;
