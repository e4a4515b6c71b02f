package org.actornas.worker.engine;

/** The engine does not fit the search, so repeating a task on this worker cannot help. */
public final class UnfitEngineException extends RuntimeException {

  public UnfitEngineException(String message) {
    super(message);
  }
}
