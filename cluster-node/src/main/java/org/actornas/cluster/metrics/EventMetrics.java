package org.actornas.cluster.metrics;

import static java.util.stream.Collectors.toUnmodifiableMap;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.prometheus.metrics.core.metrics.Counter;
import io.prometheus.metrics.core.metrics.Gauge;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.HistogramSnapshot;
import io.prometheus.metrics.model.snapshots.PrometheusNaming;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.actornas.protocol.log.LogEvent;
import org.actornas.search.logging.RunLogging;

/**
 * Computes metrics from the events that this node logs, so that the metrics always agree with the
 * log.
 */
final class EventMetrics extends UnsynchronizedAppenderBase<ILoggingEvent> {
  /** How long a lost node is reported. Replaced pods get new names, so the list must shrink. */
  private static final Duration LOST_FOR = Duration.ofHours(1);

  /** A worker logs its progress every 30 seconds, so it has ended if it is silent for this long. */
  private static final Duration PACE_FOR = Duration.ofSeconds(45);

  private final Counter events;
  private final Histogram leaseSeconds;
  private final Counter tokens;
  private final Counter busySeconds;
  private final Counter waitSeconds;
  private final Gauge speed;
  private final Gauge busyRatio;
  private final Histogram transferSeconds;
  private final Histogram transferBytes;
  private final Gauge checkpoint;
  private final Histogram checkpointSeconds;
  private final PrometheusRegistry registry;

  /** The result of the last search, by the name of the objective. */
  private final Map<String, Gauge> results = new ConcurrentHashMap<>();

  /** When each node was lost, by its name. */
  private final Map<String, Instant> lost = new ConcurrentHashMap<>();

  /** When each worker last logged its progress, by its name. */
  private final Map<String, Instant> paced = new HashMap<>();

  EventMetrics(PrometheusRegistry registry) {
    events =
        Counter.builder()
            .name("actornas_events_total")
            .help("Logged events by name and level. docs/logs.md explains each.")
            .labelNames("event", "level")
            .register(registry);
    // Prometheus sees no increase in a series that begins at 1
    for (LogEvent event : LogEvent.values()) {
      events.initLabelValues(event.label(), event.level().toString().toLowerCase(Locale.ROOT));
    }
    leaseSeconds =
        Histogram.builder()
            .name("actornas_lease_seconds")
            .help("Time in which a worker computed a lease.")
            .labelNames("work")
            .classicOnly()
            .classicExponentialUpperBounds(0.01, 2, 14)
            .register(registry);
    tokens =
        Counter.builder()
            .name("actornas_tokens_total")
            .help("Tokens that workers trained or evaluated.")
            .labelNames("worker", "work")
            .register(registry);
    busySeconds =
        Counter.builder()
            .name("actornas_worker_busy_seconds_total")
            .help("Time in which a worker computed.")
            .labelNames("worker")
            .register(registry);
    waitSeconds =
        Counter.builder()
            .name("actornas_worker_wait_seconds_total")
            .help("Time in which the device of a worker waited for work or weights.")
            .labelNames("worker")
            .register(registry);
    // The counters grow only when a lease ends, so their rate says nothing while a long one runs.
    speed =
        Gauge.builder()
            .name("actornas_worker_tokens_per_second")
            .help("Tokens that a worker trained or evaluated, over about 30 seconds.")
            .labelNames("worker")
            .register(registry);
    busyRatio =
        Gauge.builder()
            .name("actornas_worker_busy_ratio")
            .help("Part of about 30 seconds in which a worker computed, 0 to 1.")
            .labelNames("worker")
            .register(registry);
    transferSeconds =
        Histogram.builder()
            .name("actornas_transfer_seconds")
            .help("Time in which a worker pulled or pushed weights, from request to answer.")
            .labelNames("request")
            .classicOnly()
            .classicExponentialUpperBounds(0.001, 2, 16)
            .register(registry);
    transferBytes =
        Histogram.builder()
            .name("actornas_transfer_bytes")
            .help("Size of the weights that a worker pulled or pushed.")
            .labelNames("request")
            .classicOnly()
            .classicExponentialUpperBounds(1024, 4, 12)
            .register(registry);
    checkpoint =
        Gauge.builder()
            .name("actornas_checkpoint_timestamp_seconds")
            .help("When this node saved the last checkpoint of a search.")
            .labelNames("run")
            .register(registry);
    checkpointSeconds =
        Histogram.builder()
            .name("actornas_checkpoint_seconds")
            .help("Time in which this node saved a checkpoint.")
            .classicOnly()
            .classicExponentialUpperBounds(0.01, 2, 14)
            .register(registry);
    this.registry = registry;
    results.put("perplexity", result("perplexity", "Perplexity of the chosen model"));
    results.put("reward", result("reward", "Highest reward"));
  }

  private Gauge result(String objective, String meaning) {
    return Gauge.builder()
        .name(PrometheusNaming.sanitizeMetricName("actornas_result_" + objective))
        .help(meaning + " of the last search that this node finished.")
        .labelNames("run")
        .register(registry);
  }

  /** The size of all weights that workers have pulled and pushed, in bytes. */
  double transferredBytes() {
    return transferBytes.collect().getDataPoints().stream()
        .mapToDouble(HistogramSnapshot.HistogramDataPointSnapshot::getSum)
        .sum();
  }

  /** Returns the names of the nodes that the cluster has lost recently. */
  Set<String> lostNodes(Instant now) {
    lost.values().removeIf(time -> time.plus(LOST_FOR).isBefore(now));
    return Set.copyOf(lost.keySet());
  }

  @Override
  protected void append(ILoggingEvent line) {
    // other log lines, such as those of libraries, are not counted
    LogEvent.named(line.getMessage()).ifPresent(event -> count(event, line));
  }

  private void count(LogEvent event, ILoggingEvent line) {
    events.labelValues(event.label(), line.getLevel().toString().toLowerCase(Locale.ROOT)).inc();
    switch (event) {
      case LEASE_DONE -> leaseDone(values(line));
      case WORKER_PROGRESS -> progressed(values(line), line.getInstant());
      case WEIGHTS_TRANSFERRED -> transferred(values(line));
      case CHECKPOINT_WRITTEN -> {
        checkpoint.labelValues(RunLogging.runOf(line)).set(line.getTimeStamp() / 1000.0);
        checkpointSeconds.observe(number(values(line), "seconds"));
      }
      case SEARCH_FINISHED -> finished(RunLogging.runOf(line), values(line));
      case NODE_LOST -> lost.put(String.valueOf(values(line).get("name")), line.getInstant());
      case NODE_LEFT -> lost.remove(String.valueOf(values(line).get("name")));
      default -> {
        // other events are only counted
      }
    }
  }

  private static Map<String, Object> values(ILoggingEvent line) {
    return line.getKeyValuePairs().stream()
        .collect(toUnmodifiableMap(pair -> pair.key, pair -> pair.value));
  }

  private void finished(String run, Map<String, Object> end) {
    results.values().forEach(Gauge::clear); // removes the result of an earlier search
    end.forEach(
        (key, value) -> {
          if (value instanceof Number best && !key.equals("seconds")) {
            results
                .computeIfAbsent(
                    PrometheusNaming.sanitizeMetricName(key), name -> result(name, "Best " + name))
                .labelValues(run)
                .set(best.doubleValue());
          }
        });
  }

  private void leaseDone(Map<String, Object> lease) {
    String worker = String.valueOf(lease.get("worker"));
    String work = String.valueOf(lease.get("work"));
    leaseSeconds.labelValues(work).observe(number(lease, "seconds"));
    tokens.labelValues(worker, work).inc(number(lease, "tokens"));
    busySeconds.labelValues(worker).inc(number(lease, "seconds"));
    waitSeconds.labelValues(worker).inc(number(lease, "wait_seconds"));
  }

  private synchronized void progressed(Map<String, Object> progress, Instant now) {
    String worker = String.valueOf(progress.get("worker"));
    speed.labelValues(worker).set(number(progress, "tokens_per_second"));
    busyRatio.labelValues(worker).set(number(progress, "busy"));
    paced.put(worker, now);
  }

  /** Removes the speed and the busy ratio of the workers that have ended. */
  synchronized void forgetSilentWorkers(Instant now) {
    Map.copyOf(paced)
        .forEach(
            (worker, time) -> {
              if (time.plus(PACE_FOR).isBefore(now)) {
                paced.remove(worker);
                speed.remove(worker);
                busyRatio.remove(worker);
              }
            });
  }

  private void transferred(Map<String, Object> transfer) {
    String request = String.valueOf(transfer.get("request"));
    transferSeconds.labelValues(request).observe(number(transfer, "seconds"));
    transferBytes.labelValues(request).observe(number(transfer, "bytes"));
  }

  private static double number(Map<String, Object> values, String key) {
    return values.get(key) instanceof Number number ? number.doubleValue() : 0;
  }
}
