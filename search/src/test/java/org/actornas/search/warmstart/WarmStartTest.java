package org.actornas.search.warmstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.actornas.protocol.buffer.BufferSnapshot;
import org.actornas.search.SmallRuns;
import org.actornas.search.config.ConfigSources;
import org.actornas.search.config.SearchConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class WarmStartTest {
  @TempDir private Path folder;

  @Test
  void the_memory_buffer_begins_with_the_cells_of_the_earlier_search() throws Exception {
    SmallRuns.run(
        folder,
        "enas-memory",
        "memory-buffer.first-epoch=1",
        "memory-buffer.reconstruct-from-epoch=2");

    BufferSnapshot all = WarmStart.buffer(warm(100));
    BufferSnapshot some = WarmStart.buffer(warm(10));

    assertThat(all.lastEpoch()).isZero();
    assertThat(all.entries()).hasSize(2 * 10);
    assertThat(some.entries()).isEqualTo(all.entries().subList(0, 10));
  }

  private SearchConfig warm(int capacity) throws Exception {
    Path run = folder.resolve("run-enas-memory");
    return new ConfigSources()
        .run(run.resolve("config.conf"))
        .option("--warm-start", "run.warm-start", run.toString())
        .assignment("memory-buffer.capacity=" + capacity)
        .assignment("memory-buffer.replacements-per-epoch=1")
        .resolve()
        .settings();
  }
}
