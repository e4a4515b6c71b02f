/**
 * What a search does next: the loop of the paper ({@link SharedWeightsSchedule}) or that of the
 * tuner ({@link TrialSchedule}).
 */
@NullMarked
package org.actornas.controller.schedule;

import org.jspecify.annotations.NullMarked;
