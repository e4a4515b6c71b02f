package org.actornas.search.text;

import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.FileSystemException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.util.regex.Pattern;

/**
 * Describes exceptions for users. Many file exceptions have only the file name as their message, so
 * this class adds the reason.
 */
public final class FailureText {
  private static final Pattern HASH = Pattern.compile("\\b([0-9a-f]{12})[0-9a-f]{52}\\b");

  private FailureText() {}

  /** Returns a one-line description. Uses the class name only if the exception has no message. */
  public static String of(Throwable failure) {
    if (failure instanceof FileSystemException file && file.getFile() != null) {
      return file.getFile() + ": " + reason(file);
    }
    String message = failure.getMessage();
    return message == null || message.isBlank()
        ? failure.getClass().getSimpleName()
        : oneLine(message);
  }

  /** Shortens each SHA-256 in a message, because people compare only its first digits. */
  public static String withShortHashes(String message) {
    return HASH.matcher(message).replaceAll("$1");
  }

  private static String reason(FileSystemException file) {
    return switch (file) {
      case AccessDeniedException _ -> "permission denied";
      case NoSuchFileException _ -> "does not exist";
      case FileAlreadyExistsException _ -> "exists, but is not a folder";
      case NotDirectoryException _ -> "is not a folder";
      case DirectoryNotEmptyException _ -> "is not empty";
      default -> file.getReason() == null ? "cannot be used" : oneLine(file.getReason());
    };
  }

  private static String oneLine(String text) {
    return text.replaceAll("\\s*\\R\\s*", " ").strip();
  }
}
