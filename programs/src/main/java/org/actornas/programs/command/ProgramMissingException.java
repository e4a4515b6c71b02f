package org.actornas.programs.command;

/**
 * Thrown if the program does not exist, is not executable or no longer works. Then no architecture
 * can be evaluated. The message names the program and the remedy.
 */
public final class ProgramMissingException extends RuntimeException {
  public ProgramMissingException(String message) {
    super(message);
  }

  /** Omits the name of this class, because users read the text as the reason of a failure. */
  @Override
  @SuppressWarnings("OverrideThrowableToString")
  public String toString() {
    return String.valueOf(getMessage());
  }
}
