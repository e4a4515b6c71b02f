package org.actornas.benchmarks.harness;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.actornas.checkpoint.Disk;

/** A folder that {@link #close} deletes with its content. */
public record TemporaryFolder(Path path) implements AutoCloseable {

  public static TemporaryFolder create() throws IOException {
    return new TemporaryFolder(Files.createTempDirectory("benchmark"));
  }

  @Override
  public void close() throws IOException {
    Disk.deleteAll(path);
  }
}
