package org.actornas.checkpoint;

import java.nio.file.Path;

/** Thrown if the content of a file has changed since it was written. */
public final class DamagedFileException extends UnfitFilesException {
  public DamagedFileException(Path file, String problem) {
    super(file + " is damaged: " + problem);
  }

  public DamagedFileException(Path file, String problem, Throwable cause) {
    super(file + " is damaged: " + problem, cause);
  }
}
