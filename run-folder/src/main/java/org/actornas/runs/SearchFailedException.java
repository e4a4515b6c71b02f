package org.actornas.runs;

/** A search could not begin or has failed. The message is for the user. */
public final class SearchFailedException extends Exception {
  /** The source of the failure. */
  public enum Reason {
    /** A configuration error, such as a nonexistent device. */
    CONFIGURATION,
    /** The run has reached its budget or its last epoch, and nothing more is asked for. */
    COMPLETE,
    /** A resumed run would get another value of a setting that determines its results. */
    FIXED_SETTING,
    /** A corpus error, such as a missing file. */
    CORPUS,
    /** A problem with the run's files, such as a damaged checkpoint. */
    FILES,
    /** A failure during the search itself. */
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
