package org.actornas.search.evidence;

/** Runs can't be compared in one report. The message names the runs and the reason. */
public final class IncomparableRunsException extends Exception {
  private static final long serialVersionUID = 1;

  IncomparableRunsException(String message) {
    super(message);
  }
}
