package org.actornas.deploy.run;

/** A search could not begin or has failed. The message is for the user. */
public final class SearchFailedException extends Exception {
  private static final long serialVersionUID = 1L;

  /** The part that caused the failure. */
  public enum Reason {
    /** The configuration, such as a device that does not exist. */
    CONFIGURATION,
    /** The corpus, such as a missing file. */
    CORPUS,
    /** The files of the run, such as a damaged checkpoint. */
    FILES,
    /** The search itself. */
    SEARCH
  }

  private final Reason reason;

  public SearchFailedException(Reason reason, String message) {
    super(message);
    this.reason = reason;
  }

  public SearchFailedException(Reason reason, String message, Throwable cause) {
    super(message, cause);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
