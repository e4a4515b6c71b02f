package org.actornas.search.evidence;

/** Runs can't be compared in one report. The message names the runs and the reason. */
public final class IncomparableRunsException extends Exception {
  IncomparableRunsException(String message) {
    super(message);
  }
}
