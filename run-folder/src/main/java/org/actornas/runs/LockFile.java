package org.actornas.runs;

import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.actornas.checkpoint.RunFile;

/**
 * The lock on a folder. Closing any channel to a file releases all locks that the process has on
 * it, so this class never opens a file that it has locked.
 */
public final class LockFile implements Closeable {
  private static final Map<Object, FileChannel> HELD = new HashMap<>();

  private final FileChannel channel;

  private LockFile(FileChannel channel) {
    this.channel = channel;
  }

  /** Locks a folder; empty if a command is using it. */
  public static synchronized Optional<LockFile> take(Path folder) throws IOException {
    Path file = RunFile.LOCK.in(folder);
    if (isHeld(file)) {
      return Optional.empty();
    }
    FileChannel channel =
        FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    if (!locks(channel, false)) {
      channel.close();
      return Optional.empty();
    }
    HELD.put(key(file), channel);
    return Optional.of(new LockFile(channel));
  }

  /** Whether a command is using a folder. The check briefly takes the lock. */
  public static synchronized boolean isLocked(Path folder) {
    Path file = RunFile.LOCK.in(folder);
    try {
      if (isHeld(file)) {
        return true;
      }
      try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
        return !locks(channel, true);
      }
    } catch (IOException e) {
      return false;
    }
  }

  private static boolean locks(FileChannel channel, boolean isShared) throws IOException {
    try {
      return channel.tryLock(0, Long.MAX_VALUE, isShared) != null;
    } catch (OverlappingFileLockException e) {
      return false; // other code of this process has the lock
    }
  }

  private static boolean isHeld(Path file) throws IOException {
    HELD.values().removeIf(channel -> !channel.isOpen());
    return Files.exists(file) && HELD.containsKey(key(file));
  }

  private static Object key(Path file) throws IOException {
    return Objects.requireNonNullElse(
        Files.readAttributes(file, BasicFileAttributes.class).fileKey(), file);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
