package org.actornas.deploy.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalDouble;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.actornas.controller.search.Metric;
import org.actornas.deploy.terminal.FailureText;
import org.actornas.deploy.terminal.Progress;
import org.actornas.deploy.terminal.ProgressView;
import org.actornas.deploy.terminal.Style;
import org.actornas.deploy.terminal.SuggestedCommand;
import org.actornas.deploy.terminal.TextTable;
import org.actornas.protocol.status.Standing;

/** Shows the status of a cluster as text. */
public final class StatusView {
  private StatusView() {}

  private static final String ELLIPSIS = "...";

  private static final List<String> COLUMNS =
      List.of("NODE", "ADDRESS", "ROLES", "STATE", "DEVICES", "TOKENS/S", "TASKS", "WORK");

  /** The columns that the table leaves out on a narrow terminal, in this order. */
  private static final List<String> EXPENDABLE =
      List.of("ADDRESS", "ROLES", "DEVICES", "TASKS", "TOKENS/S");

  /**
   * Returns the lines for a file or a pipe, where lines may have any length.
   *
   * @param status the answer of {@link ClusterClient#status}
   */
  public static List<String> lines(JsonNode status) {
    return lines(status, Style.PLAIN.withWidth(Integer.MAX_VALUE));
  }

  /**
   * Returns the lines for a terminal. Long sentences are wrapped. If the table is too wide, some
   * columns are left out. Rows that are still too long are cut and end with an ellipsis.
   *
   * @param status the answer of {@link ClusterClient#status}
   */
  public static List<String> lines(JsonNode status, Style style) {
    int width = style.width();
    List<String> lines = new ArrayList<>();
    lines.addAll(search(status, style));
    messages(status).forEach(line -> lines.addAll(wrapped(line, width)));
    lines.add("");
    List<String> queue = QueueView.lines(status);
    if (queue.size() > 2) { // a heading and at least two searches
      queue.forEach(line -> lines.add(cut(line, width)));
      lines.add("");
    }
    lines.addAll(nodes(status, width));
    for (JsonNode node : status.path("nodes")) {
      String failure = node.path("failure").asText();
      if (!failure.isEmpty()) {
        lines.addAll(
            wrapped(
                node.path("name").asText() + ": " + FailureText.withShortHashes(failure), width));
      }
    }
    return lines;
  }

  /** Breaks a line between words. A word that is too long for a line is broken too. */
  public static List<String> wrapped(String line, int width) {
    List<String> pieces = new ArrayList<>();
    String rest = line;
    while (rest.length() > width) {
      int blank = rest.lastIndexOf(' ', width);
      int end = blank > 0 ? blank : width;
      pieces.add(rest.substring(0, end).stripTrailing());
      rest = rest.substring(end).stripLeading();
    }
    pieces.add(rest);
    return pieces;
  }

  private static List<String> search(JsonNode status, Style style) {
    String stage = status.path("stage").asText();
    if (stage.equals("none")) {
      return wrapped(
          "no search; %s begins one".formatted(SuggestedCommand.of("submit")), style.width());
    }
    List<String> lines = new ArrayList<>();
    boolean isWaiting =
        List.of("starting", "running").contains(stage)
            && elements(status.path("nodes")).allMatch(node -> node.path("devices").isEmpty());
    lines.addAll(
        wrapped(
            "search %s: %s"
                .formatted(
                    status.path("run").asText(), isWaiting ? "waiting for a worker node" : stage),
            style.width()));
    if (status.path("search").isObject()) {
      lines.addAll(ProgressView.block(progress(status), null, style)); // as nas run shows it
    }
    return lines;
  }

  private static Progress progress(JsonNode status) {
    JsonNode now = status.path("search");
    double reconstruction = number(now, Metric.RECONSTRUCTION_LOSS.key());
    double remaining = number(now, "remaining_seconds");
    List<JsonNode> workers = elements(status.path("workers")).toList();
    return new Progress(
        new Standing(
            now.path("epoch").asInt(),
            now.path("epochs").asInt(),
            now.path("phase").asText(),
            now.path("done").asInt(),
            now.path("total").asInt(),
            number(now, "train_loss"),
            number(now, Metric.MEAN_PERPLEXITY.key()),
            number(now, Metric.BEST_PERPLEXITY.key()),
            number(now, Metric.MEAN_REWARD.key()),
            number(now, Metric.BASELINE.key()),
            number(now, Metric.MEAN_ENTROPY.key()),
            Double.isNaN(reconstruction)
                ? OptionalDouble.empty()
                : OptionalDouble.of(reconstruction),
            now.path(Metric.BUFFER_SIZE.key()).asInt(),
            now.path("buffer_capacity").asInt(),
            now.has(Metric.BEST_REWARD.key())
                ? OptionalDouble.of(number(now, Metric.BEST_REWARD.key()))
                : OptionalDouble.empty()),
        Duration.ofSeconds(now.path("elapsed_seconds").asLong()),
        Double.isNaN(remaining) ? null : Duration.ofSeconds((long) remaining),
        workers.size(),
        (int) workers.stream().filter(worker -> worker.path("lease").isObject()).count(),
        elements(status.path("nodes"))
            .filter(node -> node.path("run").equals(status.path("run")))
            .mapToDouble(node -> node.path("tokens_per_second").asDouble())
            .sum());
  }

  private static double number(JsonNode search, String key) {
    return search.path(key).isNumber() ? search.path(key).asDouble() : Double.NaN;
  }

  private static Stream<JsonNode> elements(JsonNode array) {
    return StreamSupport.stream(array.spliterator(), false);
  }

  private static List<String> messages(JsonNode status) {
    List<String> lines = new ArrayList<>();
    String message = status.path("message").asText();
    if (!message.isEmpty()) {
      lines.add(FailureText.withShortHashes(message));
    }
    String failure = status.path("search").path("last_failure").asText();
    if (!failure.isEmpty()) {
      lines.add("last failure: " + FailureText.withShortHashes(failure));
    }
    return lines;
  }

  private static List<String> nodes(JsonNode status, int width) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(COLUMNS);
    for (JsonNode node : status.path("nodes")) {
      String name = node.path("name").asText();
      List<JsonNode> workers =
          elements(status.path("workers")).filter(worker -> nodeOf(worker).equals(name)).toList();
      long tasks = workers.stream().mapToLong(worker -> worker.path("tasks_done").asLong()).sum();
      rows.add(
          List.of(
              name,
              node.path("address").asText(),
              texts(node.path("roles")),
              state(node),
              texts(node.path("devices")),
              node.path("devices").isEmpty() || !node.path("reachable").asBoolean()
                  ? ""
                  : "%,d".formatted(node.path("tokens_per_second").asLong()),
              workers.isEmpty() ? "" : "%,d".formatted(tasks),
              work(status, node, workers)));
    }
    List<String> columns = new ArrayList<>(COLUMNS);
    List<String> lines = table(rows, columns);
    for (String column : EXPENDABLE) {
      if (lines.stream().anyMatch(line -> line.length() > width)) {
        columns.remove(column);
        lines = table(rows, columns);
      }
    }
    return lines.stream().map(line -> cut(line, width)).toList();
  }

  /**
   * Returns the name of a worker's node. The id of a worker is this name, a hyphen and a number.
   */
  private static String nodeOf(JsonNode worker) {
    String id = worker.path("id").asText();
    return id.substring(0, id.lastIndexOf('-'));
  }

  private static String state(JsonNode node) {
    if (!node.path("reachable").asBoolean()) {
      return "unreachable";
    }
    if (node.path("draining").asBoolean()) {
      return "draining";
    }
    boolean isRejected = node.path("failure").asText().startsWith("refused: ");
    return isRejected ? "refused" : node.path("member").asText();
  }

  private static String work(JsonNode status, JsonNode node, List<JsonNode> workers) {
    if (!workers.isEmpty()) {
      return workers.stream().map(StatusView::work).collect(Collectors.joining(", "));
    }
    String run = node.path("run").asText();
    if (run.isEmpty() || !state(node).equals("up") || !node.path("failure").asText().isEmpty()) {
      return "";
    }
    // the node's workers have not asked for work yet
    return run.equals(status.path("run").asText()) ? "reads the text" : "search " + run;
  }

  private static String work(JsonNode worker) {
    JsonNode lease = worker.path("lease");
    if (!lease.isObject()) {
      String reason = worker.path("idle").asText();
      return reason.isEmpty() ? "idle" : "idle: " + reason;
    }
    int attempt = lease.path("attempt").asInt();
    return "%s %d".formatted(lease.path("work").asText(), lease.path("task").asLong())
        + (attempt > 1 ? " (attempt %d)".formatted(attempt) : "");
  }

  private static String texts(JsonNode array) {
    return elements(array).map(JsonNode::asText).collect(Collectors.joining(","));
  }

  /** Formats the given columns of the rows as a table. */
  private static List<String> table(List<List<String>> rows, List<String> columns) {
    return TextTable.lines(
        rows.stream()
            .map(row -> columns.stream().map(name -> row.get(COLUMNS.indexOf(name))).toList())
            .toList());
  }

  private static String cut(String line, int width) {
    if (line.length() <= width) {
      return line;
    }
    int room = Math.max(0, width - ELLIPSIS.length());
    int blank = line.lastIndexOf(' ', room);
    return line.substring(0, blank > 0 ? blank : room) + ELLIPSIS;
  }
}
