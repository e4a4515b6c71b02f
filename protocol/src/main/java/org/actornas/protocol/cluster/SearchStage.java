package org.actornas.protocol.cluster;

import org.actornas.protocol.log.Labelled;

/** The state of a search on a cluster. */
public enum SearchStage implements Labelled {
  /** No search was ever submitted. */
  NONE,
  /** The search waits for its turn. */
  QUEUED,
  /** The leader is reading the search's files and its corpus. */
  STARTING,
  /** The controller is leasing tasks to workers. */
  RUNNING,
  /** A user has paused the search. */
  PAUSED,
  /** A failure interrupted the search. The leader starts it again from its last checkpoint. */
  BROKEN,
  /** The search has found its best cell. */
  FINISHED,
  /** A user has stopped the search, and can resume it. */
  STOPPED,
  /** The search cannot be completed. */
  FAILED;

  /** Whether the search has been submitted and has not ended. */
  public boolean isOpen() {
    return this == QUEUED
        || this == STARTING
        || this == RUNNING
        || this == PAUSED
        || this == BROKEN;
  }
}
