package org.actornas.checkpoint;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;

/** Creates, replaces and deletes files atomically. */
public class FileChanges {
  static final String TEMPORARY = ".tmp";

  final Disk disk;

  FileChanges(Disk disk) {
    this.disk = disk;
  }

  /** Returns an instance for folders in which no other process writes. */
  public static FileChanges unfenced() {
    return unfenced(Disk.local());
  }

  /** Like {@link #unfenced()}, but uses the given disk. */
  public static FileChanges unfenced(Disk disk) {
    return new FileChanges(disk);
  }

  /** Like {@link #unfenced()}, for a writer whose folder other threads of this process use too. */
  public static FileChanges unfenced(String writer) {
    return new FileChanges(Disk.local()) {
      @Override
      Path temporary(Path folder) {
        return folder.resolve("new-" + writer + TEMPORARY);
      }
    };
  }

  /** The initial content of a file. */
  @FunctionalInterface
  public interface Content {
    /** Writes the content. The stream keeps the bytes in memory until it is flushed. */
    void writeTo(OutputStream out) throws IOException;

    /** Creates content from bytes, which must not change afterwards. */
    static Content of(byte[] bytes) {
      return out -> out.write(bytes);
    }

    /**
     * Creates content from arrays, which must not change afterwards. They are written one after
     * another, as little-endian float32.
     */
    static Content of(List<float[]> arrays) {
      return out -> {
        ByteBuffer chunk = ByteBuffer.allocate(1 << 18).order(ByteOrder.LITTLE_ENDIAN);
        int most = chunk.capacity() / Float.BYTES;
        for (float[] array : arrays) {
          for (int from = 0; from < array.length; from += most) {
            int count = Math.min(most, array.length - from);
            chunk.asFloatBuffer().put(array, from, count);
            out.write(chunk.array(), 0, count * Float.BYTES);
            out.flush();
          }
        }
      };
    }
  }

  /**
   * Creates a file. If a file with this name exists, it is replaced. The method writes the file
   * under a temporary name, forces it to disk, and renames it. The new name survives a loss of
   * power only after {@link #forceNames}.
   *
   * @param folder an existing folder
   * @param name a function that returns the name of the file. It is called after the initial
   *     content is written, so that the name can depend on the content
   * @return the file, which the caller closes
   */
  public GrowingFile create(Path folder, Supplier<String> name, Content beginning)
      throws IOException {
    Path temporary = temporary(folder);
    GrowingFile file = new GrowingFile(disk.create(temporary));
    try {
      beginning.writeTo(file);
      file.force();
      disk.move(temporary, folder.resolve(name.get()));
      return file;
    } catch (IOException | RuntimeException e) {
      try (file) {
        disk.delete(temporary);
      } catch (IOException again) {
        e.addSuppressed(again);
      }
      throw e;
    }
  }

  /** Returns a temporary path for a file being created in a folder. */
  Path temporary(Path folder) {
    return folder.resolve("new-" + ProcessHandle.current().pid() + TEMPORARY);
  }

  /** Deletes a file if it exists. */
  public void delete(Path file) throws IOException {
    disk.delete(file);
  }

  /** Forces the folder's directory entries to disk. */
  public final void forceNames(Path folder) throws IOException {
    disk.forceNames(folder);
  }

  /** Writes a whole file and forces it to disk. If a file with this name exists, it is replaced. */
  public final void write(Path file, byte[] content) throws IOException {
    Path folder = file.toAbsolutePath().resolveSibling("");
    create(folder, () -> file.getFileName().toString(), Content.of(content)).close();
    forceNames(folder);
  }
}
