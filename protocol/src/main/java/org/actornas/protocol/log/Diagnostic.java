package org.actornas.protocol.log;

import java.util.List;

/**
 * A note or a warning for the user.
 *
 * @param code names the cause, such as {@code hardly-trained}. It stays when the text is reworded
 * @param subject the keys or the place in a file that the text is about; may be empty
 * @param text what has happened, and what to change
 */
public record Diagnostic(Severity severity, String code, String subject, String text) {

  public enum Severity {
    /** Evidence that a result is good. */
    SUCCESS,
    /** A fact that needs no action. */
    NOTE,
    /** A reason why the result may not be what the user wants. */
    WARNING
  }

  public Diagnostic(Severity severity, String code, String text) {
    this(severity, code, "", text);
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

  /** Returns a copy with a subject. */
  public Diagnostic about(String keysOrPlace) {
    return new Diagnostic(severity, code, keysOrPlace, text);
  }

  public boolean isWarning() {
    return severity == Severity.WARNING;
  }

  /**
   * Renders the diagnostic for a terminal. The Python package recognizes a warning by its prefix.
   */
  public String line() {
    return (isWarning() ? "warning: " : "note: ")
        + (subject.isEmpty() ? "" : subject + ": ")
        + text;
  }

  /** Renders several diagnostics; only the warnings for a command with {@code --quiet}. */
  public static List<String> lines(List<Diagnostic> all, boolean onlyWarnings) {
    return all.stream()
        .filter(one -> !onlyWarnings || one.isWarning())
        .map(Diagnostic::line)
        .toList();
  }
}
