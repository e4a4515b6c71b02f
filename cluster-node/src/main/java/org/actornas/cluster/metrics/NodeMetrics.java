package org.actornas.cluster.metrics;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Appender;
import io.prometheus.metrics.expositionformats.ExpositionFormatWriter;
import io.prometheus.metrics.expositionformats.ExpositionFormats;
import io.prometheus.metrics.instrumentation.jvm.JvmMetrics;
import io.prometheus.metrics.model.registry.MultiCollector;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.MetricSnapshots;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import org.actornas.cluster.disk.RunsDisk;
import org.actornas.protocol.HostProtocol.Overview;

/** The metrics of this process. */
public final class NodeMetrics {
  private static final ExpositionFormats FORMATS = ExpositionFormats.init();

  private static final Duration GPU_LIMIT = Duration.ofSeconds(5);

  private final PrometheusRegistry registry = new PrometheusRegistry();
  private final EventMetrics events = new EventMetrics(registry);

  public NodeMetrics() {
    JvmMetrics.builder().register(registry);
  }

  /**
   * Adds the memory of this machine's GPUs. Each call of {@link #page} then runs {@code
   * nvidia-smi}.
   */
  public void addGpus() {
    registry.register(new GpuMemory("nvidia-smi", GPU_LIMIT));
  }

  /** Adds the disk of a core node's runs. */
  public void addDisk(RunsDisk disk) {
    MultiCollector metrics = () -> new MetricSnapshots(SearchMetrics.of(disk));
    registry.register(metrics);
  }

  /** The receiver for all events that the process logs. */
  public Appender<ILoggingEvent> events() {
    return events;
  }

  /** Bytes of weights that the workers of this process have pulled and pushed. */
  public double transferredBytes() {
    return events.transferredBytes();
  }

  /** The response to a Prometheus scrape. */
  public record Page(String contentType, String content) {}

  /**
   * Writes all metrics. May block for a few seconds.
   *
   * @param overview the state of the cluster and its searches; if empty, the page has no search
   *     metrics
   * @param accept the value of the request's header {@code Accept}
   */
  public Page page(Optional<Overview> overview, String accept) {
    MetricSnapshots.Builder all = MetricSnapshots.builder();
    events.forgetSilentWorkers(Instant.now());
    registry.scrape().forEach(all::metricSnapshot);
    Set<String> lost = events.lostNodes(Instant.now());
    overview.ifPresent(state -> SearchMetrics.of(state, lost).forEach(all::metricSnapshot));
    // never protobuf, whose writer is not in the distribution
    ExpositionFormatWriter format =
        FORMATS.getOpenMetricsTextFormatWriter().accepts(accept)
            ? FORMATS.getOpenMetricsTextFormatWriter()
            : FORMATS.getPrometheusTextFormatWriter();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try {
      format.write(bytes, all.build());
    } catch (IOException e) {
      throw new UncheckedIOException(e); // writing to memory does not fail
    }
    return new Page(format.getContentType(), bytes.toString(StandardCharsets.UTF_8));
  }
}
