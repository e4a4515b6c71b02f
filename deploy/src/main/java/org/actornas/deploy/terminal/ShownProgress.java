package org.actornas.deploy.terminal;

import org.actornas.runs.results.ShownObjectives;
import org.actornas.search.lifecycle.Progress;

/** Gives progress the {@linkplain ShownObjectives objectives for people}. */
final class ShownProgress {
  private ShownProgress() {}

  static Progress of(Progress now) {
    return new Progress(
        ShownObjectives.of(now.standing()),
        now.elapsed(),
        now.remaining(),
        now.workers(),
        now.busyWorkers(),
        now.tokensPerSecond());
  }
}
