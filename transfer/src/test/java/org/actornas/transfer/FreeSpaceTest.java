package org.actornas.transfer;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FreeSpaceTest {
  @Test
  void a_disk_that_reports_no_size_is_not_full(@TempDir Path dir) {
    assertThat(FreeSpace.of(dir).orElseThrow()).isBetween(1L, dir.toFile().getTotalSpace());
    assertThat(FreeSpace.of(Path.of("/proc"))).isEmpty();
    assertThat(FreeSpace.orUnlimited(Path.of("/proc"))).isEqualTo(Long.MAX_VALUE);
  }
}
