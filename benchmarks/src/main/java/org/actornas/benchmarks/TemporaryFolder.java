package org.actornas.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.actornas.checkpoint.Disk;

/** A folder that {@link #close} deletes with its content. */
record TemporaryFolder(Path path) implements AutoCloseable {

  static TemporaryFolder create() throws IOException {
    return new TemporaryFolder(Files.createTempDirectory("benchmark"));
  }

  @Override
  public void close() throws IOException {
    Disk.deleteAll(path);
  }
}
