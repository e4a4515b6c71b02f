package org.actornas.checkpoint;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class GrowingFileTest {
  @TempDir private Path dir;

  private GrowingFile create(FileChanges changes) throws IOException {
    return changes.create(dir, () -> "history", out -> out.write("begin,".getBytes(UTF_8)));
  }

  /** A disk that, when full, writes only half of the bytes and then drops all unsynced data. */
  private static final class FullDisk extends Disk {
    private boolean isFull;

    @Override
    public OpenFile create(Path path) throws IOException {
      OpenFile file = super.create(path);
      return new OpenFile() {
        private long written;
        private long forced;

        @Override
        public void write(ByteBuffer bytes, long position) throws IOException {
          if (isFull) {
            file.write(bytes.slice(0, bytes.remaining() / 2), position);
            throw new IOException("No space left on device");
          }
          written = position + bytes.remaining();
          file.write(bytes, position);
        }

        @Override
        public void force() throws IOException {
          if (isFull) {
            file.write(ByteBuffer.allocate((int) (written - forced)), forced);
            throw new IOException("No space left on device");
          }
          file.force();
          forced = written;
        }

        @Override
        public void close() throws IOException {
          file.close();
        }
      };
    }
  }

  @Test
  void a_write_that_failed_in_the_middle_is_repeated_whole() throws IOException {
    FullDisk disk = new FullDisk();
    try (GrowingFile file = create(FileChanges.unfenced(disk))) {
      disk.isFull = true;
      file.write("first,".getBytes(UTF_8));
      assertThatThrownBy(file::flush).hasMessage("No space left on device");
      file.write("second".getBytes(UTF_8));
      assertThat(file.extent().length()).isEqualTo(6);
      disk.isFull = false;
    }

    assertThat(dir.resolve("history")).hasContent("begin,first,second");
  }

  @Test
  void bytes_that_the_system_drops_after_a_failed_force_are_written_again() throws IOException {
    FullDisk disk = new FullDisk();
    try (GrowingFile file = create(FileChanges.unfenced(disk))) {
      file.write("first,".getBytes(UTF_8));
      file.force();
      file.write("second,".getBytes(UTF_8));
      file.flush();
      disk.isFull = true;
      assertThatThrownBy(file::force).hasMessage("No space left on device");
      disk.isFull = false;
      file.write("third".getBytes(UTF_8));
      file.force();
      file.extent().require(dir.resolve("history"));
    }

    assertThat(dir.resolve("history")).hasContent("begin,first,second,third");
  }

  @Test
  void an_extent_covers_the_flushed_bytes() throws IOException {
    Extent extent;
    try (GrowingFile file = create(FileChanges.unfenced())) {
      file.write("kept".getBytes(UTF_8));
      file.flush();
      extent = file.extent();
      file.write(", not kept".getBytes(UTF_8));
    }
    Path file = dir.resolve("history");

    extent.require(file);
    try (var copy = Files.newOutputStream(dir.resolve("copy"))) {
      extent.copy(file, copy);
    }

    assertThat(dir.resolve("copy")).hasContent("begin,kept");
  }

  @Test
  void a_missing_short_or_changed_file_is_damaged() throws IOException {
    Extent extent;
    try (GrowingFile file = create(FileChanges.unfenced())) {
      extent = file.extent();
    }
    Path file = dir.resolve("history");

    Files.writeString(file, "begun, and more");
    assertDamaged(extent, file, "its first 6 bytes are not those of the last checkpoint");
    Files.writeString(file, "beg");
    assertDamaged(extent, file, "it has 3 bytes, but had 6 at the last checkpoint");
    Files.delete(file);
    assertDamaged(extent, file, "it is missing");
  }

  private static void assertDamaged(Extent extent, Path file, String problem) {
    assertThatThrownBy(() -> extent.require(file))
        .isInstanceOf(DamagedFileException.class)
        .hasMessage(file + " is damaged: " + problem);
  }
}
