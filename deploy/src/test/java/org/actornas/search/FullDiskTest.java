package org.actornas.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.actornas.deploy.cluster.SmallDisk;
import org.actornas.deploy.command.SmallSearch;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs a search in a separate process on a small disk that fills up. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("integration")
class FullDiskTest {
  private static final int EPOCHS = 150;

  @TempDir private Path folder;

  @Test
  void a_search_reports_a_full_disk_and_a_read_only_folder_and_continues_afterwards()
      throws Exception {
    Path disk = folder.resolve("disk");
    Path output = folder.resolve("output.txt");
    try (SmallDisk small = SmallDisk.mount(disk, 24)) {
      Process search =
          SmallSearch.process(
              output,
              SmallSearch.arguments(
                  disk,
                  "run",
                  "--run-id=run",
                  "--epochs=" + EPOCHS,
                  "--set=checkpoint.interval=100ms",
                  "--set=checkpoint.max-age=1s"));
      try {
        Path epochs = disk.resolve("run").resolve("epochs.csv");
        await(search, output, () -> Files.exists(epochs) && Files.readAllLines(epochs).size() > 3);

        Path filler = small.fill();
        await(search, output, () -> Files.readString(output).contains("No space left on device"));
        await(search, output, () -> Files.readString(output).contains("leasing-stopped"));
        Files.delete(filler);
        int before = Files.readAllLines(epochs).size();
        await(search, output, () -> Files.readAllLines(epochs).size() > before);

        try (AutoCloseable readOnly = small.readOnly(disk.resolve("run").resolve("leader"))) {
          await(search, output, () -> Files.readString(output).contains("Read-only file system"));
        }

        assertThat(search.waitFor()).as(Files.readString(output)).isZero();
        List<String> rows = Files.readAllLines(epochs);
        assertThat(rows).hasSize(1 + EPOCHS);
        assertThat(rows.get(EPOCHS)).startsWith(EPOCHS + ",");
      } finally {
        search.destroyForcibly().waitFor();
      }
    }
  }

  private interface Condition {
    boolean holds() throws IOException;
  }

  private static void await(Process search, Path output, Condition condition) {
    Awaitility.await()
        .atMost(2, TimeUnit.MINUTES)
        .failFast(() -> assertThat(search.isAlive()).as(Files.readString(output)).isTrue())
        .until(condition::holds);
  }
}
