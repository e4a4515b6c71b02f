package org.actornas.checkpoint;

import java.io.IOException;
import org.jspecify.annotations.Nullable;

/**
 * Thrown if the files of a run cannot be used, because they are damaged or do not belong together.
 */
public class UnfitFilesException extends IOException {
  /**
   * @param problem a message that names the offending file or setting and says what was expected
   */
  public UnfitFilesException(String problem) {
    super(problem);
  }

  public UnfitFilesException(String problem, @Nullable Throwable cause) {
    super(problem, cause);
  }
}
