package org.actornas.worker;

import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.Optional;
import java.util.Set;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.trial.NumberText;
import org.actornas.protocol.work.Work;
import org.slf4j.Logger;

/**
 * Sums up what a worker has done since its last line. Times are nanoseconds from a monotonic clock.
 */
final class WorkLog {
  private static final Duration SHORT_WAIT = Duration.ofSeconds(2);

  private final String worker;
  private final Worker.Meters meters;
  private final Set<String> done = new LinkedHashSet<>();
  private long since;
  private long lastEnd;
  private long busy;
  private long tokens;
  private int tasks;
  private long taskNanos;
  private double loss = Double.NaN;

  WorkLog(String worker, Worker.Meters meters, long now) {
    this.worker = worker;
    this.meters = meters;
    begin(now);
  }

  private void begin(long now) {
    since = now;
    busy = meters.busy().nanos(now);
    tokens = meters.tokens();
    done.clear();
    tasks = 0;
    taskNanos = 0;
    loss = Double.NaN;
  }

  void finished(Work work, long began, long ended, double itsLoss) {
    lastEnd = ended;
    done.add(activity(work));
    tasks++;
    taskNanos += ended - began;
    loss = itsLoss;
  }

  boolean hasNews() {
    return tasks > 0;
  }

  /**
   * @param current the work of the worker's lease, if it has one
   */
  void log(Logger logger, Optional<Work> current, boolean isCompiling, long now) {
    double passed = (double) Math.max(1, now - since);
    long newTokens = meters.tokens() - tokens;
    LogEvent.WORKER_PROGRESS.log(
        logger,
        worker,
        isCompiling
            ? "waits for the compiler"
            : doing(current, now - lastEnd > SHORT_WAIT.toNanos()),
        tasks,
        Math.rint(100 * (double) (meters.busy().nanos(now) - busy) / passed) / 100,
        Optional.of(Math.round(1e9 * (double) newTokens / passed)).filter(speed -> speed > 0),
        Optional.of((double) taskNanos / 1e9 / tasks)
            .filter(any -> tasks > 0 && newTokens == 0)
            .map(NumberText::roundedToFourDigits),
        Optional.of(loss).filter(Double::isFinite).map(NumberText::roundedToFourDigits));
    begin(now);
  }

  /** Short tasks take turns, so all of them are named. */
  private String doing(Optional<Work> current, boolean isIdle) {
    Work work = current.orElse(null);
    if (work instanceof Work.TrainModel own && !own.isRetraining()) {
      return "%s, minibatches %d to %d of %d%s"
          .formatted(
              activity(own),
              own.from(),
              own.until(),
              own.total(),
              own.team().map(team -> ", in a team of " + team.workers()).orElse(""));
    }
    if (work instanceof Work.Evaluate trial && meters.runsTrials()) {
      return "runs trial " + trial.minibatch();
    }
    current.map(this::activity).ifPresent(done::add);
    return done.isEmpty() || (work == null && isIdle)
        ? "waits for a task"
        : String.join(", ", done);
  }

  private String activity(Work work) {
    if (work instanceof Work.TrainModel own) {
      return own.isRetraining()
          ? "trains candidates"
          : own.yardstick() ? "trains the baseline model" : "trains a model";
    }
    if (work instanceof Work.Evaluate) {
      return meters.runsTrials() ? "runs trials" : "evaluates";
    }
    return work instanceof Work.Score ? "scores candidates" : "trains shared weights";
  }
}
