package org.actornas.protocol.log;

/**
 * A note or a warning for the user.
 *
 * @param code names the cause, such as {@code hardly-trained}. It stays when the text is reworded
 * @param text what has happened, and what to change
 */
public record Diagnostic(Severity severity, String code, String text) {

  public enum Severity {
    /** Evidence that a result is good. */
    SUCCESS,
    /** A fact that needs no action. */
    NOTE,
    /** A reason why the result may not be what the user wants. */
    WARNING
  }

  public static Diagnostic success(String code, String text) {
    return new Diagnostic(Severity.SUCCESS, code, text);
  }

  public static Diagnostic note(String code, String text) {
    return new Diagnostic(Severity.NOTE, code, text);
  }

  public static Diagnostic warning(String code, String text) {
    return new Diagnostic(Severity.WARNING, code, text);
  }

  public boolean isWarning() {
    return severity == Severity.WARNING;
  }

  /**
   * Renders the diagnostic for a terminal. The Python package recognizes a warning by its prefix.
   */
  public String line() {
    return (isWarning() ? "warning: " : "note: ") + text;
  }
}
