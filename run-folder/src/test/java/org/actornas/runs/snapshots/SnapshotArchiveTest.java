package org.actornas.runs.snapshots;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.actornas.runs.CodeVersion;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotArchiveTest {
  @TempDir private Path dir;

  private Path archive(int mebibytes) throws IOException {
    Path zeros = Files.createDirectories(dir.resolve("user/data")).resolve("zeros.bin");
    try (RandomAccessFile file = new RandomAccessFile(zeros.toFile(), "rw")) {
      file.setLength((long) mebibytes << 20);
    }
    Path zip = dir.resolve("sent.zip");
    try (OutputStream out = Files.newOutputStream(zip)) {
      String hash = SnapshotArchive.of(dir.resolve("user"), List.of(zeros)).write(out);
      assertThat(SnapshotArchive.hash(zip)).isEqualTo(hash);
    }
    return zip;
  }

  @Test
  void only_files_up_to_the_size_of_code_are_compressed() throws IOException {
    assertThat(Files.size(archive(1))).isLessThan(10_000);
    assertThat(Files.size(archive(51))).isBetween(51L << 20, 52L << 20);
  }

  @Test
  void data_may_be_larger_than_code() throws IOException {
    Path zip = archive(51);

    SnapshotArchive.install(zip, dir.resolve("scratch"), dir.resolve("node/data"));

    assertThat(dir.resolve("node/data/data/zeros.bin")).hasSize(51L << 20);
    assertThatThrownBy(
            () -> SnapshotArchive.unpack(zip, dir.resolve("code"), CodeVersion.MOST_BYTES))
        .hasMessageContaining("beyond the limit");
  }

  @Test
  void a_truncated_archive_leaves_no_folder() throws IOException {
    Path zip = archive(1);
    Files.write(zip, Arrays.copyOf(Files.readAllBytes(zip), 500));

    assertThatThrownBy(
            () -> SnapshotArchive.install(zip, dir.resolve("scratch"), dir.resolve("data")))
        .isInstanceOf(IOException.class);

    assertThat(dir.toFile().list()).containsExactlyInAnyOrder("user", "sent.zip");
  }

  @Test
  void an_archive_that_exceeds_the_room_is_not_saved() {
    assertThatThrownBy(
            () ->
                SnapshotArchive.save(new ByteArrayInputStream(new byte[11]), dir.resolve("a"), 10))
        .hasMessageContaining("10 bytes");
  }
}
