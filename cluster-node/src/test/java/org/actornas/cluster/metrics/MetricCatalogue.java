package org.actornas.cluster.metrics;

import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.util.LogbackMDCAdapter;
import io.prometheus.metrics.model.registry.PrometheusRegistry;
import io.prometheus.metrics.model.snapshots.CounterSnapshot;
import io.prometheus.metrics.model.snapshots.Label;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.actornas.cluster.disk.RunsDisk;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.HostProtocol.Overview;
import org.actornas.protocol.HostProtocol.SearchStatus;
import org.actornas.protocol.cluster.NodeStatus;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.trial.Objectives;
import org.actornas.protocol.work.Report;
import org.actornas.runs.results.Metric;
import org.actornas.runs.results.TrainingPoint;
import org.awaitility.Awaitility;

/**
 * Lists the product's metrics. Only a metric's values show its labels, so this class first gives
 * each metric a value.
 */
public final class MetricCatalogue {
  private MetricCatalogue() {}

  /** Describes one metric as Prometheus sees it. */
  public record Entry(String name, String type, List<String> labels, String help) {}

  /**
   * Returns the metrics, sorted by name. Fails if a metric got no value.
   *
   * @param folder a folder for a script that stands in for nvidia-smi
   */
  public static List<Entry> collect(Path folder) throws IOException {
    List<MetricSnapshot> all = new ArrayList<>(ofEvents());
    all.addAll(SearchMetrics.of(overview(), Set.of()));
    RunsDisk disk = new RunsDisk(folder, System::nanoTime);
    disk.probe();
    Awaitility.await().until(() -> disk.free().isPresent());
    all.addAll(SearchMetrics.of(disk));
    Path program = Files.writeString(folder.resolve("nvidia-smi"), "#!/bin/sh\necho '0, 1, 2'\n");
    assertThat(program.toFile().setExecutable(true)).isTrue();
    new GpuMemory(program.toString(), Duration.ofMinutes(1)).collect().forEach(all::add);

    List<MetricSnapshot> withValues =
        all.stream().filter(metric -> !metric.getDataPoints().isEmpty()).toList();
    assertThat(withValues.stream().map(MetricCatalogue::name))
        .as("the metrics that MetricCatalogue gives a value")
        .containsAll(all.stream().map(MetricCatalogue::name).toList());
    return withValues.stream()
        .map(MetricCatalogue::entry)
        .distinct()
        .sorted(Comparator.comparing(Entry::name))
        .toList();
  }

  private static List<MetricSnapshot> ofEvents() {
    PrometheusRegistry registry = new PrometheusRegistry();
    EventMetrics events = new EventMetrics(registry);
    LoggerContext logging = new LoggerContext();
    logging.setMDCAdapter(new LogbackMDCAdapter());
    events.setContext(logging);
    events.start();
    Logger log = logging.getLogger("org.actornas");
    log.addAppender(events);

    List<MetricSnapshot> metrics = new ArrayList<>();
    for (LogEvent event : LogEvent.values()) {
      if (event != LogEvent.SEARCH_FINISHED) { // each number of a result becomes a metric
        event.log(log, Collections.nCopies(event.keys().size(), 1).toArray());
      }
    }
    LogEvent.SEARCH_FINISHED.log(log, 1, "1", 1, 1, "{}", Optional.empty());
    registry.scrape().forEach(metrics::add);
    // a result has either a reward or a perplexity
    LogEvent.SEARCH_FINISHED.log(
        log, 1, "1", 1, Optional.empty(), Optional.empty(), Optional.empty());
    registry.scrape().forEach(metrics::add);
    logging.stop();
    return metrics;
  }

  private static Overview overview() {
    NodeStatus node =
        new NodeStatus(
            "node",
            "",
            List.of("cpu"),
            List.of("worker"),
            "up",
            true,
            1,
            "",
            false,
            "",
            Optional.empty(),
            0);
    return new Overview(List.of(search("cells", false), search("program", true)), List.of(node));
  }

  private static SearchStatus search(String run, boolean byProgram) {
    Objectives objectives = byProgram ? Objectives.REWARD : Objectives.PERPLEXITY;
    Map<String, Number> values =
        Metric.carried(objectives).stream()
            .collect(toMap(metric -> metric.column(objectives), metric -> 1.0));
    Standing standing =
        new Standing(1, 1, "controller", 1, 1, 1, 1, objectives, Report.NamedNumber.all(values))
            .plus(new TrainingPoint("1", 1, 1, 1, 1, 1, 1, 12).metrics());
    ControllerProtocol.Status status =
        new ControllerProtocol.Status(standing, List.of(), "", 0, 0, false);
    return new SearchStatus(
        run, SearchStage.RUNNING, 0, 1, "", Optional.of(status), 1, 1, "", false);
  }

  private static String name(MetricSnapshot metric) {
    String name = metric.getMetadata().getPrometheusName();
    return metric instanceof CounterSnapshot && !name.endsWith("_total") ? name + "_total" : name;
  }

  private static Entry entry(MetricSnapshot metric) {
    return new Entry(
        name(metric),
        metric.getClass().getSimpleName().replace("Snapshot", "").toLowerCase(Locale.ROOT),
        metric.getDataPoints().get(0).getLabels().stream().map(Label::getName).toList(),
        String.valueOf(metric.getMetadata().getHelp()));
  }
}
