package org.actornas.text.file;

import java.io.IOException;

/** Thrown for input that is not in its format. The message names the input and the cause. */
public final class InvalidTextException extends IOException {
  InvalidTextException(String name, String fault) {
    super(name + " " + fault);
  }

  InvalidTextException(String name, String fault, Exception cause) {
    super(name + " " + fault, cause);
  }
}
