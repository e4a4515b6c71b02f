package org.actornas.protocol.transfer;

import java.io.IOException;
import java.nio.file.Path;

/** Keeps named copies of folders where all workers of a search can get them. Calls block. */
public interface FolderShelf {

  /** Returns the shelf of a worker that shares its storage with the leader. */
  static FolderShelf in(Path copies) {
    return new FolderCopies(copies);
  }

  /**
   * Saves a copy, which replaces the previous one. Links and special files are left out. Other
   * processes may write to the folder at the same time.
   *
   * @param sent a callback that runs whenever some bytes have been written
   * @throws IOException if the transfer fails or a file is deleted during it. The previous copy
   *     then stays
   */
  void save(String name, Path folder, Runnable sent) throws IOException;

  /**
   * Unpacks a copy into a folder that has no files yet. Does nothing if there is no copy.
   *
   * @param received a callback that runs whenever some bytes have arrived over the network
   * @throws java.util.zip.ZipException if the copy is damaged
   */
  void load(String name, Path folder, Runnable received) throws IOException;
}
