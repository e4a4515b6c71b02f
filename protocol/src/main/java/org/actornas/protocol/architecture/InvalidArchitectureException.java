package org.actornas.protocol.architecture;

/** Thrown if a text, file or list of decisions is not an architecture. The message says why. */
public final class InvalidArchitectureException extends IllegalArgumentException {
  public InvalidArchitectureException(String message) {
    super(message);
  }

  public InvalidArchitectureException(String message, Throwable cause) {
    super(message, cause);
  }
}
