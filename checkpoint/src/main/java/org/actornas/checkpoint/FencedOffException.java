package org.actornas.checkpoint;

import org.jspecify.annotations.Nullable;

/**
 * Thrown if another process leads the search now, so that this process can no longer change the
 * run's files.
 */
public final class FencedOffException extends UnfitFilesException {
  FencedOffException(String problem, @Nullable Throwable cause) {
    super(problem, cause);
  }
}
