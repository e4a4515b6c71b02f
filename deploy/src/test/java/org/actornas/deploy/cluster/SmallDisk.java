package org.actornas.deploy.cluster;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** A folder on its own small disk, which a test can fill. */
public final class SmallDisk implements AutoCloseable {
  private final SystemCommands commands = new SystemCommands();
  private final Path folder;

  private SmallDisk(Path folder) {
    this.folder = folder;
  }

  /**
   * Mounts a disk. Skips the test if that is not allowed.
   *
   * @param folder created if it does not exist
   */
  public static SmallDisk mount(Path folder, int mebibytes)
      throws IOException, InterruptedException {
    SmallDisk disk = new SmallDisk(Files.createDirectories(folder));
    String size = "size=" + mebibytes + "m";
    assumeTrue(
        disk.commands.permits("mount", "-t", "tmpfs", "-o", size, "tmpfs", folder.toString()),
        () -> "a small disk can't be mounted here: " + disk.commands.refusal());
    disk.commands.later("umount", "-l", folder.toString());
    return disk;
  }

  /** Writes a file until the disk is full. */
  public Path fill() throws IOException {
    Path file = folder.resolve("filler");
    byte[] zeros = new byte[4096];
    try (OutputStream out = Files.newOutputStream(file)) {
      while (true) {
        out.write(zeros);
      }
    } catch (IOException full) {
      return file;
    }
  }

  /** Makes a folder on this disk read-only, even for root, until the result is closed. */
  public AutoCloseable readOnly(Path inner) throws IOException, InterruptedException {
    SystemCommands mount = new SystemCommands();
    mount.run("mount", "--bind", "-o", "ro", inner.toString(), inner.toString());
    mount.later("umount", "-l", inner.toString());
    return mount;
  }

  @Override
  public void close() throws IOException, InterruptedException {
    commands.close();
  }
}
