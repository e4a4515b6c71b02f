package org.actornas.checkpoint;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives write access to a run's files only to the leader that most recently called {@link #take}. A
 * former leader cannot change the files, even if its process was suspended in the middle of a
 * change and continues later.
 *
 * <p>A check before each change would not be enough, because a process can be suspended between the
 * check and the change. Instead, each leader has a folder named after its leadership term. Every
 * change is a single rename into or out of that folder:
 *
 * <pre>
 *  new file:      leader/3/17             -> checkpoints/checkpoint-000004-....json
 *  deleted file:  checkpoints/x.bin       -> leader/3/18, then deleted
 *  next leader:   leader/4 is created, leader/3 is removed with its content
 * </pre>
 *
 * <p>A rename is atomic. When folder 3 is gone, no rename from it or to it can succeed. A process
 * uses its newly created folder only after checking that no folder has a higher term. So once the
 * leader of term 4 has taken the files, it has exclusive access until the next leader takes over.
 *
 * <p>One gap remains: a former leader can still write to a file that it has open, because writing
 * needs no rename. The new leader therefore replaces each append-only file with a {@linkplain
 * #create new one}, which contains the bytes up to the last checkpoint. The former leader then
 * writes to the old file, which has been unlinked.
 *
 * <p>Fencing needs a file system whose renames are atomic and visible to all nodes, such as a local
 * one or NFS.
 */
public final class Fence extends FileChanges {

  /**
   * The maximum number of attempts to remove a folder. An attempt fails if a former leader creates
   * a file in the folder at the same time.
   */
  private static final int REMOVALS = 100;

  private final Path run;
  private final long term;
  private final AtomicLong changes = new AtomicLong();

  private Fence(Path run, long term, Disk disk) {
    super(disk);
    this.run = run;
    this.term = term;
  }

  /**
   * Takes ownership of a run's files and fences off all former leaders.
   *
   * @param run the run's folder, which must exist
   * @throws FencedOffException if another process takes the files at the same time
   */
  public static Fence take(Path run, Disk disk) throws IOException {
    Path leaders = RunFile.LEADERS.in(run);
    Files.createDirectories(leaders);
    Disk.requireOnlyFiles(leaders, Path.of(""));
    long term = 1 + folders(leaders).stream().mapToLong(Fence::termOf).max().orElse(0);
    Fence fence = new Fence(run, term, disk);
    try {
      Files.createDirectory(fence.own());
    } catch (FileAlreadyExistsException e) {
      throw fence.fencedOff(e);
    }
    // if two processes take the files at the same time, the one with the lower term gives up
    List<Path> others = folders(leaders);
    if (others.stream().anyMatch(other -> termOf(other) > term)) {
      remove(fence.own());
      throw fence.fencedOff(null);
    }
    for (Path other : others) {
      if (termOf(other) < term) {
        remove(other);
      }
    }
    disk.forceNames(leaders);
    disk.forceNames(run);
    return fence;
  }

  private static List<Path> folders(Path leaders) throws IOException {
    return Disk.list(leaders).stream().filter(folder -> termOf(folder) > 0).toList();
  }

  /**
   * Parses the leadership term from a folder's name. Returns 0 if the folder does not belong to a
   * leader.
   */
  private static long termOf(Path folder) {
    String name = folder.getFileName().toString();
    return name.matches("\\d{1,18}") ? Long.parseLong(name) : 0;
  }

  private static void remove(Path folder) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        for (Path file : Disk.list(folder)) {
          Files.deleteIfExists(file);
        }
        Files.deleteIfExists(folder);
        return;
      } catch (NoSuchFileException e) {
        return;
      } catch (DirectoryNotEmptyException e) {
        if (attempt == REMOVALS) {
          throw e;
        }
      }
    }
  }

  /** The run's folder. */
  public Path run() {
    return run;
  }

  /** The leadership term, which is higher than that of any former leader. */
  public long term() {
    return term;
  }

  private Path own() {
    return RunFile.LEADERS.in(run).resolve(Long.toString(term));
  }

  @Override
  Path temporary(Path folder) {
    return own().resolve(Long.toString(changes.incrementAndGet()));
  }

  @Override
  public GrowingFile create(Path folder, Supplier<String> name, Content beginning)
      throws IOException {
    try {
      return super.create(folder, name, beginning);
    } catch (IOException e) {
      requireAfter(e);
      throw e;
    }
  }

  @Override
  public void delete(Path file) throws IOException {
    Path gone = temporary(file);
    try {
      disk.move(file, gone);
      disk.delete(gone);
    } catch (NoSuchFileException e) {
      requireAfter(e); // a missing file is harmless unless this leader was fenced off
    } catch (IOException e) {
      requireAfter(e);
      throw e;
    }
  }

  /**
   * Checks that no later leader has taken the files.
   *
   * @throws FencedOffException if a later leader has taken the files
   */
  public void require() throws FencedOffException {
    requireAfter(null);
  }

  private void requireAfter(@Nullable Exception failure) throws FencedOffException {
    if (isGone(own())) { // only a missing folder proves that another leader has taken over
      throw fencedOff(failure);
    }
  }

  /**
   * Checks whether a folder is gone by trying to open it. {@link Files#notExists} is unreliable,
   * because an NFS client may return a cached result.
   */
  private static boolean isGone(Path folder) {
    try (var _ = Files.newDirectoryStream(folder)) {
      return false;
    } catch (NoSuchFileException e) {
      return true;
    } catch (IOException e) {
      return Files.notExists(folder); // for example, after a stale file handle
    }
  }

  private FencedOffException fencedOff(@Nullable Exception cause) {
    return new FencedOffException(
        Files.notExists(run)
            ? "the folder %s is gone".formatted(run)
            : "another process leads the search in %s since the leadership term %d of this one"
                .formatted(run, term),
        cause);
  }
}
