package org.actornas.controller.core;

import java.time.Duration;
import java.util.Optional;
import org.actornas.controller.core.ControllerSettings.Checkpoints;
import org.actornas.protocol.work.Course;
import org.actornas.protocol.work.Report;

/**
 * Decides when the next checkpoint is due, and whether the search must wait because the last one is
 * too old. Times are nanoseconds from a monotonic clock.
 */
final class CheckpointSchedule {
  private final Checkpoints settings;
  private final SearchLog log;
  private boolean holds;
  private boolean changed;
  private boolean requested;
  private boolean saving;
  private Optional<String> failure = Optional.empty();
  private long begun;
  private long saved;
  private double unsavedSeconds;

  CheckpointSchedule(Checkpoints settings, SearchLog log, long now) {
    this.log = log;
    this.settings = settings;
    this.begun = now;
    this.saved = now;
  }

  /** Notes that the search has changed since the last checkpoint. */
  void changed() {
    changed = true;
  }

  /** Notes a finished trial. A second of such work is worth a checkpoint. */
  void evaluated(Report result) {
    unsavedSeconds += result.hasFailed() ? 0 : result.course().map(Course::seconds).orElse(0.0);
    requested |= unsavedSeconds >= 1;
  }

  /** Asks for a checkpoint as soon as possible. */
  void request() {
    requested = true;
  }

  boolean isSaving() {
    return saving;
  }

  boolean isRequested() {
    return requested;
  }

  /** Whether to write a checkpoint now. Only one is written at a time. */
  boolean isDue(long now) {
    boolean intervalIsOver = now - begun >= settings.interval().toNanos();
    return !saving && (requested || ((changed || failure.isPresent()) && intervalIsOver));
  }

  void begin(long now) {
    saving = true;
    requested = false;
    changed = false;
    unsavedSeconds = 0;
    begun = now;
  }

  void succeeded() {
    saving = false;
    failure = Optional.empty();
    saved = begun;
  }

  void failed(String reason, long now) {
    saving = false;
    failure = Optional.of(reason);
    log.checkpointFailed(reason, age(now));
  }

  /** A user-facing explanation of why checkpoints cannot be saved; empty while they succeed. */
  Optional<String> trouble(long now) {
    return failure.map(
        reason ->
            "no checkpoint could be saved for %d s: %s".formatted(age(now).toSeconds(), reason));
  }

  /** The age of the last checkpoint, which is how much work a crash would lose. */
  Duration age(long now) {
    return Duration.ofNanos(now - saved);
  }

  /** Whether no work may be leased, as of the last {@link #review}. */
  boolean holdsWork() {
    return holds;
  }

  /** Holds work back while checkpoints are overdue. Returns whether that has changed. */
  boolean review(long now) {
    if (holds == isOverdue(now)) {
      return false;
    }
    holds = !holds;
    if (holds) {
      log.leasingStopped(age(now));
    } else {
      log.leasingContinued();
    }
    return true;
  }

  /** Whether checkpoints have been failing for too long, or the current one is taking too long. */
  private boolean isOverdue(long now) {
    return (failure.isPresent() && age(now).compareTo(settings.maxAge()) > 0)
        || (saving && now - begun > settings.maxAge().toNanos());
  }
}
