package org.actornas.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StagedFilesTest {
  @TempDir private Path folder;

  @BeforeEach
  void writeOldModel() throws IOException {
    StagedFiles.write(folder, "result", empty -> model(empty, "old"));
    Files.writeString(folder.resolve("graph/notes"), "mine");
  }

  private static void model(Path folder, String text) throws IOException {
    Files.writeString(Files.createDirectory(folder.resolve("graph")).resolve("weights"), text);
    Files.writeString(folder.resolve("result"), text);
  }

  private void assertModel(String text) throws IOException {
    assertThat(Disk.list(folder)).hasSize(2);
    assertThat(folder.resolve("graph/weights")).hasContent(text);
    assertThat(folder.resolve("result")).hasContent(text);
    assertThat(folder.resolve("graph/notes")).hasContent("mine");
  }

  @Test
  void new_files_replace_the_old_ones_and_others_stay() throws IOException {
    StagedFiles.write(folder, "result", empty -> model(empty, "new"));

    assertModel("new");
  }

  @Test
  void a_full_disk_leaves_all_old_files() throws IOException {
    StagedFiles.Writer failing =
        empty -> {
          model(empty, "new");
          throw new IOException("No space left on device");
        };

    assertThatIOException().isThrownBy(() -> StagedFiles.write(folder, "result", failing));

    assertModel("old");
  }

  @Test
  void a_file_never_replaces_a_folder() throws IOException {
    StagedFiles.Writer clashing = empty -> Files.writeString(empty.resolve("graph"), "new");

    assertThatIOException().isThrownBy(() -> StagedFiles.write(folder, "result", clashing));

    assertModel("old");
  }
}
