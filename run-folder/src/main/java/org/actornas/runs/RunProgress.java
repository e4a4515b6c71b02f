package org.actornas.runs;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.status.Standing;
import org.actornas.runs.json.JsonText;
import org.actornas.runs.plan.BudgetUse;
import org.actornas.runs.results.Metric;
import org.jspecify.annotations.Nullable;

/**
 * {@code progress.json}: how far a running search is, for readers of its folder.
 *
 * @param done how much of the phase's {@code total} is done
 * @param fraction the {@linkplain BudgetUse#fraction share} of the budget, or else of the phase
 * @param finalist the value of the best finalist; null outside the finals
 * @param seconds the time of the search so far
 * @param remainingSeconds null if there is no estimate
 */
public record RunProgress(
    String phase,
    int done,
    int total,
    double fraction,
    @Nullable Double finalist,
    double seconds,
    @Nullable Double remainingSeconds) {
  public static RunProgress of(Standing now, Duration spent) {
    return new RunProgress(
        now.phase(),
        now.done(),
        now.total(),
        BudgetUse.fraction(now),
        now.bestIsOfFinalist() ? known(Metric.best(now.objectives()).of(now).doubleValue()) : null,
        (double) spent.toSeconds(),
        known(now.remainingSeconds()));
  }

  private static @Nullable Double known(double value) {
    return Double.isFinite(value) ? value : null;
  }

  /** Reads the file of a run; empty if there is none that can be read. */
  static Optional<RunProgress> read(Path run) {
    try {
      return JsonText.readFile(RunFile.PROGRESS.in(run), RunProgress.class);
    } catch (IOException e) {
      return Optional.empty(); // the search has just ended, or writes the file again soon
    }
  }

  /** Whether another progress differs by more than its times. */
  public boolean hasMovedSince(RunProgress before) {
    return !phase.equals(before.phase) || done != before.done || total != before.total;
  }

  public Optional<Duration> remaining() {
    return Optional.ofNullable(remainingSeconds)
        .map(left -> Duration.ofMillis(Math.round(1000 * left)));
  }
}
