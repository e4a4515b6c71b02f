package org.actornas.text.file;

import java.io.IOException;

/** Thrown for input that is not in its format. The message names the input and the cause. */
public final class InvalidTextException extends IOException {
  private final boolean isBinary;

  InvalidTextException(String name, String fault) {
    this(name, fault, false);
  }

  InvalidTextException(String name, String fault, boolean isBinary) {
    super(name + " " + fault);
    this.isBinary = isBinary;
  }

  InvalidTextException(String name, String fault, Exception cause) {
    super(name + " " + fault, cause);
    isBinary = false;
  }

  /** Whether the input is no text in any encoding. */
  public boolean isBinary() {
    return isBinary;
  }
}
