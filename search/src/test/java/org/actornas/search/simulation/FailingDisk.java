package org.actornas.search.simulation;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.actornas.checkpoint.Disk;

/**
 * A disk that loses power after a given number of operations. It then loses a random subset of the
 * unsynced changes: writes, file creations, renames and deletions.
 */
final class FailingDisk extends Disk {
  private final Disk real = Disk.local();
  private final SplittableRandom random;
  private final List<OpenFile> open = new ArrayList<>();
  private final long failsAfter;
  private long operations;

  /** The file at each path; empty if there is none. */
  private final Map<Path, Optional<Content>> names = new HashMap<>();

  /** The files that each path has referred to since its folder was last synced. */
  private final Map<Path, List<Optional<Content>>> unforced = new HashMap<>();

  /** The power has failed. */
  static final class PowerFailure extends Error {
    private static final long serialVersionUID = 1;
  }

  private static final class Content {
    private byte[] forced;

    /** Unsynced writes, keyed by file position. */
    private final SortedMap<Integer, byte[]> unforced = new TreeMap<>();

    Content(byte[] forced) {
      this.forced = forced;
    }

    void force() {
      unforced.forEach(this::apply);
      unforced.clear();
    }

    /** Randomly keeps, truncates or drops each unsynced write. */
    void fail(SplittableRandom random) {
      unforced.replaceAll(
          (position, bytes) ->
              random.nextBoolean()
                  ? bytes
                  : Arrays.copyOf(bytes, random.nextInt(bytes.length + 1)));
      force();
    }

    private void apply(int position, byte[] bytes) {
      forced = Arrays.copyOf(forced, Math.max(forced.length, position + bytes.length));
      System.arraycopy(bytes, 0, forced, position, bytes.length);
    }
  }

  /**
   * @param failsAfter the number of operations before the power fails
   * @param seed determines which changes are lost
   */
  FailingDisk(long failsAfter, long seed) {
    this.failsAfter = failsAfter;
    this.random = new SplittableRandom(seed);
  }

  private void operation() {
    if (operations == failsAfter) {
      throw new PowerFailure();
    }
    operations++;
  }

  long operations() {
    return operations;
  }

  private Optional<Content> at(Path path) throws IOException {
    if (!names.containsKey(path)) {
      names.put(
          path,
          Files.exists(path)
              ? Optional.of(new Content(Files.readAllBytes(path)))
              : Optional.empty());
    }
    return names.get(path);
  }

  private void name(Path path, Optional<Content> before, Optional<Content> now) {
    unforced.computeIfAbsent(path, unknown -> new ArrayList<>()).add(before);
    names.put(path, now);
  }

  @Override
  public OpenFile create(Path file) throws IOException {
    operation();
    Content content = new Content(new byte[0]);
    name(file, at(file), Optional.of(content));
    OpenFile created = real.create(file);
    open.add(created);
    return new OpenFile() {
      @Override
      public void write(ByteBuffer bytes, long position) throws IOException {
        operation();
        byte[] copy = new byte[bytes.remaining()];
        bytes.duplicate().get(copy);
        content.unforced.put((int) position, copy);
        created.write(bytes, position);
      }

      @Override
      public void force() {
        operation();
        content.force();
      }

      @Override
      public void close() throws IOException {
        created.close();
      }
    };
  }

  @Override
  public void move(Path from, Path to) throws IOException {
    operation();
    Optional<Content> moved = at(from);
    Optional<Content> replaced = at(to);
    real.move(from, to);
    name(from, moved, Optional.empty());
    name(to, replaced, moved);
  }

  @Override
  public void delete(Path file) throws IOException {
    operation();
    name(file, at(file), Optional.empty());
    real.delete(file);
  }

  @Override
  public void forceNames(Path folder) {
    operation();
    unforced.keySet().removeIf(path -> folder.equals(path.getParent()));
  }

  /** Rewrites the folders to contain only the data that survived the power failure. */
  void restart() throws IOException {
    for (OpenFile file : open) {
      file.close();
    }
    for (Path path : names.keySet().stream().sorted().toList()) {
      List<Optional<Content>> possible = new ArrayList<>(unforced.getOrDefault(path, List.of()));
      possible.add(names.get(path));
      Optional<Content> left = possible.get(random.nextInt(possible.size()));
      if (left.isEmpty()) {
        Files.deleteIfExists(path);
      } else if (Files.isDirectory(path.getParent())) { // a former leader's folder may be gone
        left.get().fail(random);
        Files.write(path, left.get().forced);
      }
    }
  }
}
