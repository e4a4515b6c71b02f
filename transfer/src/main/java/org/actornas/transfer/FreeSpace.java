package org.actornas.transfer;

import java.io.File;
import java.nio.file.Path;
import java.util.OptionalLong;

/**
 * Measures the free space of a disk. {@code Files.getFileStore} cannot, because it fails where the
 * root is no mount point, as in a chroot.
 */
public final class FreeSpace {
  private FreeSpace() {}

  /** Returns the usable bytes; empty if the folder is missing or its disk reports no size. */
  public static OptionalLong of(Path folder) {
    File file = folder.toAbsolutePath().toFile();
    return file.getTotalSpace() == 0
        ? OptionalLong.empty()
        : OptionalLong.of(file.getUsableSpace());
  }

  /** Returns the usable bytes. A disk of unknown size has no limit. */
  public static long orUnlimited(Path folder) {
    return of(folder).orElse(Long.MAX_VALUE);
  }
}
