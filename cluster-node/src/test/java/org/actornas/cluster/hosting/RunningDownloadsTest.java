package org.actornas.cluster.hosting;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.actornas.search.problem.SnapshotKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunningDownloadsTest {
  @Test
  void the_status_of_a_run_names_a_download_while_it_lasts(@TempDir Path dir) throws IOException {
    RunningDownloads downloads = new RunningDownloads();
    List<String> shown = new ArrayList<>();
    OutputStream watched =
        new OutputStream() {
          @Override
          public void write(int single) {
            write(new byte[1], 0, 1);
          }

          @Override
          public void write(byte[] bytes, int from, int count) {
            shown.add(downloads.describe("run") + downloads.describe("another run"));
          }
        };

    downloads.send(
        "run",
        "lab-2",
        SnapshotKind.DATA,
        Files.write(dir.resolve("a.zip"), new byte[2 << 20]),
        bytes -> watched);

    assertThat(shown).contains("lab-2 downloads the data (50 % of 2 MiB)");
    assertThat(downloads.describe("run")).isEmpty();
  }
}
