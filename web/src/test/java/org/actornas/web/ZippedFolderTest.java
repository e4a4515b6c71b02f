package org.actornas.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.actornas.web.ZippedFolder.Portion;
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

    try (ZippedFolder zip =
        new ZippedFolder(List.of(Portion.whole("best", folder.toRealPath())), false)) {
      assertThat(largestPiece(zip)).isBetween(1, 200_000);
    }
  }

  @Test
  void a_folder_that_changes_gives_no_complete_file() throws IOException {
    Path weights = Files.writeString(folder.resolve("weights"), "old");

    try (ZippedFolder zip =
        new ZippedFolder(List.of(Portion.whole("best", folder.toRealPath())), false)) {
      Files.writeString(weights, "newer");

      assertThatIOException().isThrownBy(() -> largestPiece(zip)).withMessageContaining("changed");
    }
  }

  @Test
  void the_files_of_a_running_trial_may_grow_and_vanish() throws IOException {
    Path output = Files.writeString(folder.resolve("output"), "old");
    Path temporary = Files.writeString(folder.resolve("temporary"), "");

    try (ZippedFolder zip =
        new ZippedFolder(List.of(Portion.whole("trial", folder.toRealPath())), true)) {
      Files.write(output, new byte[5000]);
      Files.delete(temporary);

      assertThat(largestPiece(zip)).isGreaterThan(4000);
    }
  }

  @Test
  void an_extra_file_is_put_into_the_folder_if_it_exists(@TempDir Path run) throws IOException {
    Path best = Files.createDirectory(run.resolve("best"));
    Path front = Files.writeString(run.resolve("pareto.csv"), "trial");
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    try (ZippedFolder zip =
        new ZippedFolder(
            List.of(
                Portion.whole("best", best),
                Portion.whole("best/pareto.csv", front),
                Portion.whole("best/missing", run.resolve("missing"))),
            false)) {
      for (Optional<byte[]> piece = zip.next(); piece.isPresent(); piece = zip.next()) {
        all.writeBytes(piece.get());
      }
    }
    assertThat(all.toString(StandardCharsets.ISO_8859_1))
        .contains("best/pareto.csv")
        .doesNotContain("missing");
  }
}
