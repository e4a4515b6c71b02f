package org.actornas.checkpoint;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskTest {
  @TempDir private Path folder;

  @Test
  void a_folder_can_be_deleted_twice_and_what_it_links_to_stays() throws IOException {
    Path data = Files.createDirectory(folder.resolve("data"));
    Path rows = Files.writeString(data.resolve("rows.csv"), "1,2");
    Path work = Files.createDirectory(folder.resolve("work"));
    Files.createSymbolicLink(work.resolve("data"), data);

    Disk.deleteAny(work);
    Disk.deleteAny(work);

    assertThat(work).doesNotExist();
    assertThat(rows).hasContent("1,2");
  }
}
