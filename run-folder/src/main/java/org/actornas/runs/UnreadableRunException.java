package org.actornas.runs;

import java.nio.file.Path;

/** A run cannot be analysed. The message names its folder and the reason. */
public final class UnreadableRunException extends Exception {
  public UnreadableRunException(Path directory, String problem) {
    super(directory + ": " + problem);
  }

  public UnreadableRunException(Path directory, String problem, Throwable cause) {
    super(directory + ": " + problem, cause);
  }
}
