package org.actornas.worker.engine;

import java.io.IOException;
import java.io.UncheckedIOException;

/** A disk or the network has failed, which says nothing about the architecture of the task. */
public final class StorageException extends UncheckedIOException {
  private static final long serialVersionUID = 1L;

  public StorageException(String message, IOException cause) {
    super(message, cause);
  }
}
