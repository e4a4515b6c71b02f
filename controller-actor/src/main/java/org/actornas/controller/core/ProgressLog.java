package org.actornas.controller.core;

import java.time.Duration;
import java.util.Optional;
import org.actornas.controller.finals.FinalStage;
import org.actornas.controller.schedule.SearchSchedule;
import org.actornas.protocol.trial.Phase;

/** Decides when the controller logs its progress. Times are nanoseconds from a monotonic clock. */
final class ProgressLog {
  private static final Duration LONGEST_SILENCE = Duration.ofMinutes(1);

  /** Workers often join together, and the new speed is not known at once. */
  private static final Duration SETTLING = Duration.ofSeconds(5);

  private Optional<Step> logged = Optional.empty();
  private int workers;
  private long due;

  /** The part of a search whose beginning is worth a line. */
  private record Step(int epoch, Optional<Phase> afterEpochs, int round) {}

  ProgressLog(long now) {
    this.due = now + LONGEST_SILENCE.toNanos();
  }

  /** Whether a line is due. If so, the caller must log it. */
  boolean isDue(SearchSchedule schedule, int present, long now) {
    if (present != workers) {
      workers = present;
      due = now + Math.min(due - now, SETTLING.toNanos());
    }
    Step step =
        new Step(
            schedule.epoch(),
            Optional.of(schedule.phase()).filter(any -> !schedule.progress().hasEpochsLeft()),
            schedule.round().map(FinalStage.Position::round).orElse(0));
    boolean isDue = now - due >= 0 || logged.filter(before -> !before.equals(step)).isPresent();
    logged = Optional.of(step);
    if (isDue) {
      due = now + LONGEST_SILENCE.toNanos();
    }
    return isDue;
  }
}
