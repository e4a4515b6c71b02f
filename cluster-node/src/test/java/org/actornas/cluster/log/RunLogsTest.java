package org.actornas.cluster.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.actornas.protocol.HostProtocol;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RunLogsTest {
  @TempDir private Path runs;
  private long now;

  @Test
  void a_run_takes_lines_until_shortly_after_its_end() throws IOException {
    Files.createDirectory(runs.resolve("r"));
    RunLogs logs = new RunLogs(runs, () -> now);
    logs.review(List.of("r", "deleted"));

    logs.store(
        "../w",
        List.of(new HostProtocol.LogLine("r", "1"), new HostProtocol.LogLine("deleted", "2")));
    now = Duration.ofMinutes(1).toNanos();
    logs.review(List.of());
    logs.store("../w", List.of(new HostProtocol.LogLine("r", "3")));

    assertThat(runs.resolve("r/logs/.._w.jsonl")).hasContent("1");
    assertThat(runs.resolve("deleted")).doesNotExist();
  }

  @Test
  void a_line_stays_in_the_outbox_until_the_host_has_stored_it() {
    LogOutbox outbox = new LogOutbox();
    outbox.add("r", "1".repeat(150_000));
    outbox.add("r", "2".repeat(150_000));
    List<HostProtocol.LogLine> first = outbox.next();

    assertThat(outbox.next()).hasSize(1).isEqualTo(first);
    outbox.stored(first);
    assertThat(outbox.next().get(0).json()).startsWith("2");
  }
}
