package org.actornas.search.lifecycle;

import java.io.IOException;
import java.nio.file.Path;
import org.actornas.checkpoint.RunFile;
import org.actornas.checkpoint.UnfitFilesException;
import org.actornas.runs.LockFile;
import org.actornas.runs.SearchFailedException;
import org.actornas.runs.SearchFailedException.Reason;
import org.actornas.search.text.FailureText;

/**
 * Gives one command exclusive use of a folder. The operating system releases the lock when the
 * process ends; the empty file {@code .lock} stays.
 */
public final class FolderLock implements AutoCloseable {

  private final LockFile file;

  private FolderLock(LockFile file) {
    this.file = file;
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
      return new FolderLock(
          LockFile.take(folder)
              .orElseThrow(
                  () ->
                      new SearchFailedException(
                          Reason.CONFIGURATION, "another command is using " + folder)));
    } catch (UnfitFilesException e) {
      throw new SearchFailedException(Reason.FILES, String.valueOf(e.getMessage()), e);
    } catch (IOException e) {
      throw new SearchFailedException(
          Reason.CONFIGURATION, "%s can't be written: %s".formatted(folder, FailureText.of(e)), e);
    }
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
