package org.actornas.search;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.actornas.checkpoint.RunFile;
import org.actornas.checkpoint.UnfitFilesException;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.search.text.FailureText;
import org.jspecify.annotations.Nullable;

/**
 * Gives one command exclusive use of a folder. The operating system releases the lock when the
 * process ends; the empty file {@code .lock} stays.
 */
public final class FolderLock implements AutoCloseable {

  private final FileChannel channel;

  private FolderLock(FileChannel channel) {
    this.channel = channel;
  }

  /**
   * Locks an existing folder of a run or a study.
   *
   * @throws SearchFailedException at once if another command has the lock, if the folder can't be
   *     written, or if it contains links
   */
  public static FolderLock take(Path folder) throws SearchFailedException {
    try {
      RunFile.requireOnlyFiles(folder);
      FileChannel channel =
          FileChannel.open(
              RunFile.LOCK.in(folder), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
      if (locked(channel) == null) {
        channel.close();
        throw new SearchFailedException(Reason.CONFIGURATION, "another command is using " + folder);
      }
      return new FolderLock(channel);
    } catch (UnfitFilesException e) {
      throw new SearchFailedException(Reason.FILES, String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new SearchFailedException(
          Reason.CONFIGURATION, "%s can't be written: %s".formatted(folder, FailureText.of(e)), e);
    }
  }

  private static @Nullable FileLock locked(FileChannel channel) throws IOException {
    try {
      return channel.tryLock();
    } catch (OverlappingFileLockException e) {
      return null; // this process has the lock
    }
  }

  @Override
  public void close() throws IOException {
    channel.close(); // releases the lock
  }
}
