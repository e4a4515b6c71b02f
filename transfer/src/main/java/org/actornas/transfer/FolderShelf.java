package org.actornas.transfer;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.Map;

/** Keeps named copies of folders where all workers of a search can get them. Calls block. */
public interface FolderShelf {
  /** The answer of {@link #find} while a worker is saving the state. */
  long ON_ITS_WAY = -1;

  /** Writes the bytes of a file, and leaves the stream open. */
  interface Content {
    void writeTo(OutputStream out) throws IOException;
  }

  /** Reads the bytes of a file, and leaves the stream open. */
  interface Reader {
    void readFrom(InputStream in) throws IOException;
  }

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
  default void save(String name, Path folder, Runnable sent) throws IOException {
    save(name, folder, Map.of(), sent);
  }

  /**
   * Saves a copy with more files than the folder has. From the first call of {@code sent} on,
   * {@link #find} knows that the copy is on its way.
   */
  void save(String name, Path folder, Map<String, Content> more, Runnable sent) throws IOException;

  /**
   * Returns the minibatches of a training's newest state that has at most so many, or 0 if there is
   * none. Returns {@link #ON_ITS_WAY} while the state with exactly so many is being saved.
   */
  long find(String training, long minibatches) throws IOException;

  /** Repeats {@link #find} until the state has arrived or is lost. */
  default long await(String training, long minibatches, Runnable waiting) throws IOException {
    while (true) {
      long found = find(training, minibatches);
      if (found != ON_ITS_WAY) {
        return found;
      }
      waiting.run();
      try {
        Thread.sleep(50);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new InterruptedIOException("the wait for a state of " + training + " has ended");
      }
    }
  }

  /**
   * Unpacks a copy into a folder that has no files yet. Does nothing if there is no copy.
   *
   * @param received a callback that runs whenever some bytes have arrived over the network
   * @throws java.util.zip.ZipException if the copy is damaged
   */
  default void load(String name, Path folder, Runnable received) throws IOException {
    load(name, folder, Map.of(), received);
  }

  /** Unpacks a copy, but passes some files to readers. What they read counts only on success. */
  void load(String name, Path folder, Map<String, Reader> readers, Runnable received)
      throws IOException;
}
