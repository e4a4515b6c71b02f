package org.actornas.cluster.metrics;

import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads this machine's GPU memory from {@code nvidia-smi}, because TensorFlow's Java interface does
 * not report it. There are no metrics if that tool is missing, fails or hangs.
 */
final class GpuMemory implements MultiCollector {
  /** Matches a line of {@code nvidia-smi} output: GPU index, used MiB and total MiB. */
  private static final Pattern LINE = Pattern.compile("(\\d+), *(\\d+), *(\\d+)");

  private static final double MEBIBYTE = 1 << 20;

  private final String program;
  private final Duration limit;

  /**
   * @param program the name or path of {@code nvidia-smi}
   * @param limit the time after which the program is killed
   */
  GpuMemory(String program, Duration limit) {
    this.program = program;
    this.limit = limit;
  }

  /** Blocks until the program has ended. */
  @Override
  public MetricSnapshots collect() {
    List<Matcher> gpus = output().lines().map(LINE::matcher).filter(Matcher::matches).toList();
    return gpus.isEmpty()
        ? MetricSnapshots.of()
        : MetricSnapshots.of(
            gauge("used", "Memory of a GPU that is in use, by any process.", gpus, 2),
            gauge("size", "All memory of a GPU.", gpus, 3));
  }

  private static GaugeSnapshot gauge(String name, String help, List<Matcher> gpus, int group) {
    GaugeSnapshot.Builder gauge =
        GaugeSnapshot.builder().name("actornas_gpu_memory_" + name + "_bytes").help(help);
    for (Matcher gpu : gpus) {
      gauge.dataPoint(
          GaugeDataPointSnapshot.builder()
              .labels(Labels.of("gpu", gpu.group(1)))
              .value(Long.parseLong(gpu.group(group)) * MEBIBYTE)
              .build());
    }
    return gauge.build();
  }

  /** Returns what the program prints; empty if it does not succeed. */
  private String output() {
    try {
      Process process =
          new ProcessBuilder(
                  program,
                  "--query-gpu=index,memory.used,memory.total",
                  "--format=csv,noheader,nounits")
              .redirectError(ProcessBuilder.Redirect.DISCARD)
              .start();
      if (process.waitFor(limit.toMillis(), TimeUnit.MILLISECONDS) && process.exitValue() == 0) {
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
      }
      process.destroyForcibly();
    } catch (IOException e) {
      // the program is missing
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return "";
  }
}
