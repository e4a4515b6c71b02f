package org.actornas.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ZippedFolderTest {
  @TempDir private Path folder;

  private static int largestPiece(ZippedFolder zip) throws IOException {
    int largest = 0;
    for (Optional<byte[]> piece = zip.next(); piece.isPresent(); piece = zip.next()) {
      largest = Math.max(largest, piece.get().length);
    }
    return largest;
  }

  @Test
  void a_large_file_comes_in_small_pieces() throws IOException {
    Files.write(folder.resolve("weights"), new byte[2_000_000]);

    try (ZippedFolder zip = new ZippedFolder(folder)) {
      assertThat(largestPiece(zip)).isBetween(1, 200_000);
    }
  }

  @Test
  void a_folder_that_changes_gives_no_complete_file() throws IOException {
    Path weights = Files.writeString(folder.resolve("weights"), "old");

    try (ZippedFolder zip = new ZippedFolder(folder)) {
      Files.writeString(weights, "newer");

      assertThatIOException().isThrownBy(() -> largestPiece(zip)).withMessageContaining("changed");
    }
  }

  @Test
  void an_extra_file_is_put_into_the_folder_if_it_exists(@TempDir Path run) throws IOException {
    Path best = Files.createDirectory(run.resolve("best"));
    Path front = Files.writeString(run.resolve("pareto.csv"), "trial");
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    try (ZippedFolder zip = new ZippedFolder(best, front, run.resolve("missing"))) {
      for (Optional<byte[]> piece = zip.next(); piece.isPresent(); piece = zip.next()) {
        all.writeBytes(piece.get());
      }
    }
    assertThat(all.toString(StandardCharsets.ISO_8859_1))
        .contains("best/pareto.csv")
        .doesNotContain("missing");
  }
}
