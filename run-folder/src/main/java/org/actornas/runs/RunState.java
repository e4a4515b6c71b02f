package org.actornas.runs;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.actornas.checkpoint.RunFile;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.protocol.log.Labelled;

/** The state of a search, read from its folder. */
public enum RunState implements Labelled {
  /** The search waits for its turn or for a worker node on a cluster. It may have run before. */
  QUEUED,
  RUNNING,
  /** A user has paused the search on a cluster. */
  PAUSED,
  /** The search ran to completion. */
  FINISHED,
  /** The search was interrupted. {@code nas resume} continues it. */
  UNFINISHED,
  /** A user has stopped the search on a cluster. */
  STOPPED,
  /**
   * The cluster can't complete the search, or the program that evaluates the architectures has
   * failed each time.
   */
  FAILED;

  static RunState of(Path run) throws IOException {
    if (RunFacts.exist(run) && RunFacts.read(run).complete()) {
      return FINISHED;
    }
    if (Run.isTraining(run)
        && Files.exists(RunFile.TRAINING_RESULT.in(run))
        && !LockFile.isLocked(run)) {
      return FINISHED;
    }
    Optional<SearchStage> stage = SearchBook.stage(run);
    if (stage.isPresent()) {
      return switch (stage.get()) {
        case QUEUED -> QUEUED;
        // earlier releases saved every waiting search as running
        case STARTING, RUNNING, BROKEN -> RunFile.hasCheckpoints(run) ? RUNNING : QUEUED;
        case PAUSED -> PAUSED;
        case FINISHED -> FINISHED;
        case STOPPED -> STOPPED;
        case NONE, FAILED -> FAILED;
      };
    }
    return LockFile.isLocked(run) ? RUNNING : UNFINISHED;
  }
}
