package org.actornas.cluster.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs a script in place of nvidia-smi. */
@Timeout(60)
class GpuMemoryTest {
  @TempDir private Path folder;

  /** The metrics with their values, such as {@code actornas_gpu_memory_used_bytes{gpu="0"} 1.0}. */
  private List<String> metrics(String script, Duration limit) throws IOException {
    Path program = Files.writeString(folder.resolve("nvidia-smi"), "#!/bin/sh\n" + script);
    assertThat(program.toFile().setExecutable(true)).isTrue();
    return metrics(program, limit);
  }

  private static List<String> metrics(Path program, Duration limit) {
    return new GpuMemory(program.toString(), limit)
        .collect().stream()
            .map(GaugeSnapshot.class::cast)
            .flatMap(
                gauge ->
                    gauge.getDataPoints().stream()
                        .map(
                            point ->
                                "%s%s %.0f"
                                    .formatted(
                                        gauge.getMetadata().getName(),
                                        point.getLabels(),
                                        point.getValue())))
            .toList();
  }

  @Test
  void the_memory_of_each_gpu_is_in_bytes() throws IOException {
    String script =
        """
        [ "$*" = "--query-gpu=index,memory.used,memory.total --format=csv,noheader,nounits" ] || exit 2
        echo "0, 512, 1024"
        echo "1, [N/A], [N/A]"
        echo "2, 0, 2048"
        """;

    assertThat(metrics(script, Duration.ofMinutes(1)))
        .containsExactly(
            "actornas_gpu_memory_size_bytes{gpu=\"0\"} 1073741824",
            "actornas_gpu_memory_size_bytes{gpu=\"2\"} 2147483648",
            "actornas_gpu_memory_used_bytes{gpu=\"0\"} 536870912",
            "actornas_gpu_memory_used_bytes{gpu=\"2\"} 0");
  }

  @Test
  void without_an_answer_there_are_no_metrics() throws IOException {
    assertThat(metrics(folder.resolve("missing"), Duration.ofMinutes(1))).isEmpty();
    assertThat(metrics("echo '0, 1, 2'; exit 9", Duration.ofMinutes(1))).isEmpty();
    assertThat(metrics("echo '0, 1, 2'; exec sleep 600", Duration.ofMillis(50))).isEmpty();
  }
}
