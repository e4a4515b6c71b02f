package org.actornas.cluster.metrics;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot;
import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.prometheus.metrics.model.snapshots.Labels;
import io.prometheus.metrics.model.snapshots.MetricSnapshot;
import io.prometheus.metrics.model.snapshots.PrometheusNaming;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;
import org.actornas.cluster.client.ClusterStatus;
import org.actornas.cluster.disk.RunsDisk;
import org.actornas.protocol.ControllerProtocol;
import org.actornas.protocol.HostProtocol.Overview;
import org.actornas.protocol.HostProtocol.SearchStatus;
import org.actornas.protocol.cluster.NodeStatus;
import org.actornas.protocol.cluster.SearchStage;
import org.actornas.protocol.status.Standing;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.runs.results.Metric;
import org.actornas.runs.results.TrainingPoint;

/**
 * Converts the state of the cluster and its open searches to metrics. If no search is open, reports
 * the most recently ended one. Unknown values are left out.
 */
final class SearchMetrics {
  private static final String PREFIX = "actornas_search_";

  private final List<SearchStatus> searches;

  private SearchMetrics(List<SearchStatus> all) {
    List<SearchStatus> open = all.stream().filter(search -> search.stage().isOpen()).toList();
    this.searches = open.isEmpty() ? all.stream().limit(1).toList() : open;
  }

  /**
   * @param lost the names of nodes that the cluster has lost. They may have joined again
   */
  static List<MetricSnapshot> of(Overview overview, Set<String> lost) {
    Map<String, Double> reachable = new HashMap<>();
    Map<String, Double> speed = new HashMap<>();
    lost.forEach(name -> reachable.put(name, 0.0));
    // a restarted node shares its name with its former self until the cluster removes that one
    for (NodeStatus node : overview.nodes()) {
      reachable.merge(node.name(), node.reachable() ? 1.0 : 0.0, Math::max);
      if (!node.devices().isEmpty()) {
        speed.merge(node.name(), node.tokensPerSecond(), Double::sum);
      }
    }
    List<MetricSnapshot> metrics = new ArrayList<>();
    metrics.add(
        gauge(
            "actornas_node_reachable",
            "1 if the cluster receives heartbeats of the node, otherwise 0.",
            byNode(reachable)));
    metrics.add(
        gauge(
            "actornas_node_tokens_per_second",
            "Tokens that the workers of a node train and evaluate.",
            byNode(speed)));
    metrics.add(
        gauge(
            "actornas_useful_workers",
            "Workers that the queue could use now, including those that it has.",
            Stream.of(point(ClusterStatus.usefulWorkers(overview)))));
    new SearchMetrics(overview.searches()).add(metrics);
    return metrics;
  }

  static List<MetricSnapshot> of(RunsDisk disk) {
    return List.of(
        gauge(
            "actornas_disk_free_bytes",
            "Free space on the disk of the runs.",
            disk.free().stream().mapToObj(bytes -> point((double) bytes))),
        gauge(
            "actornas_disk_wait_seconds",
            "How long this node has been waiting for the disk of the runs.",
            Stream.of(point((double) disk.waited().toSeconds()))));
  }

  private static Stream<GaugeDataPointSnapshot> byNode(Map<String, Double> values) {
    return values.entrySet().stream().map(node -> point(node.getValue(), "node", node.getKey()));
  }

  private void add(List<MetricSnapshot> metrics) {
    metrics.add(
        gauge(
            PREFIX + "stage",
            "1 for the stage of the search, 0 for all others.",
            searches.stream().flatMap(SearchMetrics::stages)));
    metrics.add(ofStanding("epoch", "Current epoch, from 1.", Standing::epoch));
    metrics.add(ofStanding("epochs", "Epochs of the whole search.", Standing::epochs));
    metrics.add(
        ofStanding(
            "phase_ratio",
            "Part of the current phase that is done, 0 to 1.",
            now -> now.total() == 0 ? Double.NaN : (double) now.done() / now.total()));
    for (String key : keys()) {
      metrics.add(
          ofStanding(
              key,
              "The current " + key.replace('_', ' ') + ", as in GET /status.",
              now -> byName(now).getOrDefault(key, Double.NaN).doubleValue()));
    }
    metrics.add(
        ofSearches(
            "elapsed_seconds",
            "Time since the search was submitted.",
            SearchStatus::elapsedSeconds));
    metrics.add(
        ofSearches(
            "remaining_seconds",
            "Estimated time until the search ends.",
            SearchStatus::remainingSeconds));
    metrics.add(
        gauge(
            "actornas_workers",
            "Workers of the search, by whether they hold a lease.",
            searches.stream().flatMap(SearchMetrics::workers)));
  }

  /** The live metrics under valid names. Objectives such as val/acc and val.acc share a name. */
  private static Map<String, Number> byName(Standing now) {
    Map<String, Number> values = new LinkedHashMap<>();
    Metric.byKey(now)
        .forEach(
            (key, value) ->
                values.putIfAbsent(
                    PrometheusNaming.sanitizeMetricName(key.replaceAll("\\W", "_")), value));
    TrainingPoint.in(now)
        .ifPresent(point -> point.metrics().forEach(one -> values.put(one.name(), one.value())));
    return values;
  }

  /** The keys of the live metrics of all searches. */
  private List<String> keys() {
    return searches.stream()
        .flatMap(search -> search.status().stream())
        .flatMap(status -> byName(status.standing()).keySet().stream())
        .distinct()
        .toList();
  }

  private static Stream<GaugeDataPointSnapshot> stages(SearchStatus search) {
    return Arrays.stream(SearchStage.values())
        .map(
            stage ->
                point(
                    stage == search.stage() ? 1 : 0, "run", search.run(), "stage", stage.label()));
  }

  private static Stream<GaugeDataPointSnapshot> workers(SearchStatus search) {
    List<WorkerStatus> workers =
        search.status().map(ControllerProtocol.Status::workers).orElse(List.of());
    int busy = (int) workers.stream().filter(WorkerStatus::busy).count();
    return search.status().isEmpty()
        ? Stream.of()
        : Stream.of(
            point(busy, "run", search.run(), "state", "busy"),
            point(workers.size() - busy, "run", search.run(), "state", "idle"));
  }

  private GaugeSnapshot ofStanding(String name, String help, ToDoubleFunction<Standing> value) {
    return ofSearches(
        name,
        help,
        search ->
            search
                .status()
                .map(status -> value.applyAsDouble(status.standing()))
                .orElse(Double.NaN));
  }

  private GaugeSnapshot ofSearches(String name, String help, ToDoubleFunction<SearchStatus> value) {
    return gauge(
        PREFIX + name,
        help,
        searches.stream()
            .filter(search -> !Double.isNaN(value.applyAsDouble(search)))
            .map(search -> point(value.applyAsDouble(search), "run", search.run())));
  }

  private static GaugeSnapshot gauge(
      String name, String help, Stream<GaugeDataPointSnapshot> points) {
    GaugeSnapshot.Builder gauge = GaugeSnapshot.builder().name(name).help(help);
    points.forEach(gauge::dataPoint);
    return gauge.build();
  }

  /**
   * @param labels alternating label names and values
   */
  private static GaugeDataPointSnapshot point(double value, String... labels) {
    return GaugeDataPointSnapshot.builder().value(value).labels(Labels.of(labels)).build();
  }
}
