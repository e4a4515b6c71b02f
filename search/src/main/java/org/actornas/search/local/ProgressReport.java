package org.actornas.search.local;

import java.time.Duration;
import java.util.List;
import org.actornas.controller.Controller;
import org.actornas.protocol.ControllerProtocol.Status;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.protocol.trial.Trial;
import org.actornas.search.lifecycle.Progress;
import org.actornas.search.lifecycle.ProgressListener;
import org.actornas.search.problem.SearchParts;

/**
 * Adds timing, worker counts and throughput to the controller's reports. Called by one thread at a
 * time.
 */
final class ProgressReport {
  private final ProgressListener listener;
  private final SearchParts parts;
  private final long started;

  private int workers;
  private int busyWorkers;

  /**
   * @param started the value of {@link System#nanoTime} when the search started
   */
  ProgressReport(ProgressListener listener, SearchParts parts, long started) {
    this.listener = listener;
    this.parts = parts;
    this.started = started;
  }

  /** The controller has sent its status. Called several times a second. */
  void status(Status status) {
    workers = status.workers().size();
    busyWorkers = (int) status.workers().stream().filter(WorkerStatus::busy).count();
    listener.progress(progress(status.standing()));
  }

  void evaluated(List<Trial> lines) {
    listener.evaluated(lines);
  }

  void epochFinished(Controller.EpochFinished finished) {
    listener.epochFinished(progress(finished.standing()));
  }

  private Progress progress(Standing now) {
    Duration elapsed = LocalSearch.since(started);
    return Progress.of(
        now, elapsed, workers, busyWorkers, parts.tokens() / (elapsed.toMillis() / 1000.0));
  }
}
