package org.actornas.worker.engine;

/**
 * A task has failed for a reason outside this process. Users need the message and no stack trace.
 */
public class ExplainedFailureException extends RuntimeException {

  public ExplainedFailureException(String message) {
    super(message);
  }
}
