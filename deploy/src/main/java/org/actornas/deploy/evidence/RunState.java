package org.actornas.deploy.evidence;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import org.actornas.controller.recorder.RunStorage;
import org.actornas.deploy.node.SearchBook;
import org.actornas.deploy.run.FolderLock;
import org.actornas.deploy.run.RunFacts;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.protocol.log.Labelled;

/** The state of a search, read from its folder. */
public enum RunState implements Labelled {
  /** The search waits for its first turn on a cluster. */
  QUEUED,
  RUNNING,
  /** A user has paused the search on a cluster. */
  PAUSED,
  /** The search ran to completion. */
  FINISHED,
  /** The search was interrupted. {@code nas run --resume} continues it. */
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
    Optional<SearchStage> stage = SearchBook.stage(run);
    if (stage.isPresent()) {
      return switch (stage.get()) {
        case QUEUED, STARTING, RUNNING, BROKEN -> RunStorage.exists(run) ? RUNNING : QUEUED;
        case PAUSED -> PAUSED;
        case FINISHED -> FINISHED;
        case STOPPED -> STOPPED;
        case NONE, FAILED -> FAILED;
      };
    }
    return FolderLock.isTaken(run) ? RUNNING : UNFINISHED;
  }
}
