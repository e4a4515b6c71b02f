package org.actornas.deploy.command;

/** Ends a command with a message for the user and an exit code. */
final class CommandException extends Exception {
  private final ExitCode exitCode;

  CommandException(ExitCode exitCode, String message) {
    super(message);
    this.exitCode = exitCode;
  }

  CommandException(ExitCode exitCode, String message, Throwable cause) {
    super(message, cause);
    this.exitCode = exitCode;
  }

  /** Uses the message of the cause. */
  CommandException(ExitCode exitCode, Exception cause) {
    this(exitCode, String.valueOf(cause.getMessage()), cause);
  }

  ExitCode exitCode() {
    return exitCode;
  }
}
