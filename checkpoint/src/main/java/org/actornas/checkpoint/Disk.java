package org.actornas.checkpoint;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The operations that write files. All saved state goes through this class, so that a test can
 * simulate a crash after each operation.
 */
public class Disk {

  /** A file that is open for writing. */
  public interface OpenFile extends Closeable {
    /** Writes all bytes at a position. A failure may leave some of them written. */
    void write(ByteBuffer bytes, long position) throws IOException;

    /** Forces the file's content to disk. */
    void force() throws IOException;
  }

  /** The disk of this machine. */
  public static Disk local() {
    return new Disk();
  }

  /** This machine's disk for files that need not survive a crash, so that nothing waits for it. */
  public static Disk temporary() {
    return new Disk() {
      @Override
      void force(FileChannel file) {}
    };
  }

  void force(FileChannel file) throws IOException {
    file.force(true);
  }

  /** Creates an empty file. If a file with this name exists, it is replaced. */
  public OpenFile create(Path file) throws IOException {
    FileChannel channel =
        FileChannel.open(
            file,
            StandardOpenOption.CREATE,
            StandardOpenOption.TRUNCATE_EXISTING,
            StandardOpenOption.WRITE);
    return new OpenFile() {
      @Override
      public void write(ByteBuffer bytes, long position) throws IOException {
        for (long at = position; bytes.hasRemaining(); ) {
          at += channel.write(bytes, at);
        }
      }

      @Override
      public void force() throws IOException {
        Disk.this.force(channel);
      }

      @Override
      public void close() throws IOException {
        channel.close();
      }
    };
  }

  /** Renames a file atomically. If a file with the new name exists, it is replaced. */
  public void move(Path from, Path to) throws IOException {
    Files.move(from, to, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
  }

  /** Deletes a file if it exists. */
  public void delete(Path file) throws IOException {
    Files.deleteIfExists(file);
  }

  /** Forces the folder's directory entries to disk. */
  public void forceNames(Path folder) throws IOException {
    try (FileChannel names = FileChannel.open(folder)) {
      force(names);
    }
  }

  /** The files and folders in a folder. */
  public static List<Path> list(Path folder) throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files.toList();
    } catch (UncheckedIOException e) {
      throw new IOException(e.getMessage(), e); // an error while reading the listing
    }
  }

  /** Deletes a folder and all that it contains. A link is deleted, but not its target. */
  public static void deleteAll(Path folder) throws IOException {
    List<Path> all;
    try (Stream<Path> files = Files.walk(folder)) {
      all = files.sorted(Comparator.reverseOrder()).toList();
    } catch (UncheckedIOException e) {
      throw new IOException(e.getMessage(), e);
    }
    for (Path file : all) {
      Files.delete(file);
    }
  }

  /**
   * Checks that a folder contains only regular files and folders. Following a link could change or
   * delete any of the user's files, and reading a pipe could block forever.
   *
   * @param except a folder to exclude from the check
   * @throws UnfitFilesException if the folder or anything in it is a link or a special file
   */
  public static void requireOnlyFiles(Path folder, Path except) throws IOException {
    Files.walkFileTree(
        folder,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path inner, BasicFileAttributes attributes) {
            return inner.equals(except) ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            if (!attributes.isRegularFile()) {
              throw new UnfitFilesException(
                  "%s is %s. The folder of a run may contain only files and folders"
                      .formatted(
                          file,
                          attributes.isSymbolicLink() ? "a symbolic link" : "a special file"));
            }
            return FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
            if (e instanceof NoSuchFileException) {
              return FileVisitResult.CONTINUE; // a former leader may still be deleting files
            }
            throw e;
          }
        });
  }

  /** Like {@link #deleteAll}, but the folder need not exist. */
  public static void deleteAny(Path folder) throws IOException {
    if (Files.exists(folder, LinkOption.NOFOLLOW_LINKS)) {
      deleteAll(folder);
    }
  }
}
