package org.actornas.worker.engine;

/**
 * A task has failed for a reason outside this process. Users need the message and no stack trace.
 */
public class ExplainedFailureException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public ExplainedFailureException(String message) {
    super(message);
  }
}
