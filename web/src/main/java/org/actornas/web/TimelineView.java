package org.actornas.web;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.actornas.protocol.log.LogEvent;
import org.actornas.protocol.work.WorkerDescription;
import org.actornas.runs.FinalsResult;
import org.actornas.runs.Run;
import org.actornas.runs.TrainingFile;
import org.actornas.runs.results.TrainingPoint;
import org.actornas.search.logging.RecordedLog;
import org.actornas.search.logging.RecordedLog.Line;
import org.jspecify.annotations.Nullable;
import org.slf4j.event.Level;

/**
 * The course of a search as its log and training.jsonl tell it.
 *
 * @param finalists the curve of each model of the latest finals, as minibatches and value
 * @param nodes the throughput of each node, as seconds since the first line and value
 * @param unit what the throughput counts
 * @param changes the workers that joined or left
 * @param losses the training loss of each model, as minibatches and value
 * @param baselineMinibatches how many the baseline model has trained on, if it has ended and kept
 *     another pace than the curves show
 * @param training the newest steps of a candidate; null until one trains
 */
record TimelineView(
    List<Curve> finalists,
    List<Curve> nodes,
    String unit,
    List<Change> changes,
    List<Curve> losses,
    @Nullable Double baselineMinibatches,
    @Nullable TrainingPoint training) {
  private static final int MOST_POINTS = 400;
  private static final int MOST_LINES = 20_000;
  private static final String SPEED = "tokens_per_second";

  record Curve(String name, List<List<Double>> points) {}

  /**
   * @param kind {@code joined}, {@code left} or {@code lost}
   */
  record Change(double seconds, String node, String kind) {}

  static TimelineView of(Run run) throws IOException {
    RecordedLog log = RecordedLog.ofRun(run.folder());
    List<Line> speeds = lines(log, LogEvent.WORKER_PROGRESS);
    boolean hasTokens = speeds.stream().anyMatch(line -> line.event().has(SPEED));
    List<Line> joins = lines(log, LogEvent.WORKER_JOINED);
    Instant start =
        Stream.concat(joins.stream(), speeds.stream())
            .map(Line::time)
            .min(Comparator.naturalOrder())
            .orElse(Instant.EPOCH);
    List<Change> changes = new ArrayList<>();
    joins.forEach(
        line ->
            changes.add(
                new Change(
                    seconds(start, line),
                    WorkerDescription.nodeOf(line.event().path("worker").asText()),
                    "joined")));
    for (LogEvent gone : List.of(LogEvent.NODE_LEFT, LogEvent.NODE_LOST)) {
      lines(log, gone)
          .forEach(
              line ->
                  changes.add(
                      new Change(
                          seconds(start, line),
                          line.event().path("name").asText(),
                          gone == LogEvent.NODE_LOST ? "lost" : "left")));
    }
    changes.sort(Comparator.comparingDouble(Change::seconds));
    TrainingFile training = TrainingFile.read(run.folder());
    return new TimelineView(
        finalists(log, run.plan().problem().objectives().main().name()),
        nodes(speeds, hasTokens, start),
        hasTokens ? "tokens per second" : "busy workers",
        changes,
        training.losses().entrySet().stream()
            .map(one -> new Curve(one.getKey(), thinned(one.getValue())))
            .toList(),
        FinalsResult.read(run.folder())
            .map(finals -> finals.yardstick().get("minibatches"))
            .orElse(null),
        training.latest().orElse(null));
  }

  /** Joins neighbours in a long curve. As for a single point, their mean stands at their end. */
  private static List<List<Double>> thinned(List<TrainingPoint> all) {
    int size = (all.size() + MOST_POINTS - 1) / MOST_POINTS;
    List<List<Double>> points = new ArrayList<>();
    for (int from = 0; from < all.size(); from += size) {
      int to = Math.min(all.size(), from + size);
      points.add(
          List.of(
              (double) all.get(to - 1).minibatches(),
              all.subList(from, to).stream()
                  .mapToDouble(TrainingPoint::loss)
                  .average()
                  .orElseThrow()));
    }
    return points;
  }

  private static List<Line> lines(RecordedLog log, LogEvent event) throws IOException {
    return log.newest(
        new RecordedLog.Filter(Level.INFO, event.label(), "", "", ""), MOST_LINES, Instant.MIN);
  }

  private static double seconds(Instant start, Line line) {
    return Duration.between(start, line.time()).toMillis() / 1e3;
  }

  /** A model that starts again loses its earlier points, and new finals lose all. */
  private static List<Curve> finalists(RecordedLog log, String objective) throws IOException {
    Map<String, List<List<Double>>> curves = new LinkedHashMap<>();
    int epoch = 0;
    for (Line line : lines(log, LogEvent.FINALIST_TRAINED)) {
      JsonNode event = line.event();
      if (event.path("epoch").asInt() != epoch) {
        curves.clear();
        epoch = event.path("epoch").asInt();
      }
      double minibatches = event.path("minibatches").asDouble();
      JsonNode value =
          event.has("objective_" + objective)
              ? event.path("objective_" + objective)
              : event.path(objective);
      List<List<Double>> points =
          curves.computeIfAbsent(
              event.path("finalist").asText(event.path("candidate").asText()),
              any -> new ArrayList<>());
      points.removeIf(point -> point.get(0) >= minibatches || !value.isNumber());
      if (value.isNumber()) {
        points.add(List.of(minibatches, value.asDouble()));
      }
    }
    return curves(curves);
  }

  /** Adds up the latest values of a node's workers. They log one after another. */
  private static List<Curve> nodes(List<Line> speeds, boolean hasTokens, Instant start) {
    Map<String, Map<String, Double>> latest = new HashMap<>();
    Map<String, List<List<Double>>> curves = new LinkedHashMap<>();
    for (Line line : speeds) {
      String node = line.event().path("node").asText();
      Map<String, Double> workers = latest.computeIfAbsent(node, any -> new HashMap<>());
      workers.put(
          line.event().path("worker").asText(),
          line.event().path(hasTokens ? SPEED : "busy").asDouble());
      double seconds = seconds(start, line);
      List<List<Double>> points = curves.computeIfAbsent(node, any -> new ArrayList<>());
      if (!points.isEmpty() && seconds - points.get(points.size() - 1).get(0) < 1) {
        points.remove(points.size() - 1);
      }
      points.add(
          List.of(seconds, workers.values().stream().mapToDouble(Double::doubleValue).sum()));
    }
    return curves(curves);
  }

  private static List<Curve> curves(Map<String, List<List<Double>>> points) {
    return points.entrySet().stream()
        .map(curve -> new Curve(curve.getKey(), curve.getValue()))
        .toList();
  }
}
