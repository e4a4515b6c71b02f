package org.actornas.deploy.terminal;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.actornas.cluster.client.ClusterStatus;
import org.actornas.cluster.client.ClusterStatus.Details;
import org.actornas.cluster.client.ClusterStatus.Leased;
import org.actornas.cluster.client.ClusterStatus.NodeRow;
import org.actornas.cluster.client.ClusterStatus.WorkerRow;
import org.actornas.protocol.cluster.NodeStatus;
import org.actornas.protocol.log.Diagnostic;
import org.actornas.protocol.status.WorkerStatus;
import org.actornas.runs.results.ShownObjectives;
import org.actornas.search.lifecycle.Progress;
import org.actornas.search.text.FailureText;
import org.actornas.search.text.Style;

/** Shows the status of a cluster as text. */
public final class StatusView {
  private StatusView() {}

  private static final String ELLIPSIS = "...";

  private static final List<String> COLUMNS =
      List.of("NODE", "ADDRESS", "ROLES", "STATE", "DEVICES", "TOKENS/S", "TASKS", "WORK");

  /** The columns to omit on a narrow terminal, least important first. */
  private static final List<String> EXPENDABLE =
      List.of("ADDRESS", "ROLES", "DEVICES", "TASKS", "TOKENS/S");

  /** Returns the lines for a file or a pipe, where lines may have any length. */
  public static List<String> lines(ClusterStatus status) {
    return lines(status, Style.PLAIN.withWidth(Integer.MAX_VALUE));
  }

  /**
   * Returns the lines for a terminal. Long sentences are wrapped. If the table is too wide, some
   * columns are left out. Rows that are still too long are cut and end with an ellipsis.
   */
  public static List<String> lines(ClusterStatus status, Style style) {
    int width = style.width();
    List<String> lines = new ArrayList<>(ofSearch(status, style));
    if (!status.disk().isEmpty()) {
      lines.addAll(wrapped(Diagnostic.warning("disk-stalled", status.disk()).line(), width));
    }
    if (status.usefulWorkers() > 0) {
      int present = status.nodes().stream().mapToInt(node -> node.devices().size()).sum();
      lines.addAll(
          wrapped(
              "workers: the queue could use %,d, and the cluster has %,d"
                  .formatted(status.usefulWorkers(), present),
              width));
    }
    lines.add("");
    List<String> queue = QueueView.table(status);
    if (queue.size() > 2) { // a heading and at least two searches
      queue.forEach(line -> lines.add(cut(line, width)));
      lines.add("");
    }
    lines.addAll(nodes(status, width));
    for (NodeRow node : status.nodes()) {
      String failure = node.failure();
      if (!failure.isEmpty()) {
        lines.addAll(wrapped(node.name() + ": " + FailureText.withShortHashes(failure), width));
      }
    }
    return lines;
  }

  /** Returns the lines about the selected search, without the queue and the nodes. */
  static List<String> ofSearch(ClusterStatus status, Style style) {
    List<String> lines = new ArrayList<>(search(status, style));
    messages(status).forEach(line -> lines.addAll(wrapped(line, style.width())));
    return lines;
  }

  /** Wraps a line at word boundaries. Splits any word that is longer than a line. */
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

  private static List<String> search(ClusterStatus status, Style style) {
    String stage = status.stage();
    if (stage.equals("none")) {
      return wrapped(
          "no search; %s begins one".formatted(SuggestedCommand.of("submit")), style.width());
    }
    List<String> lines = new ArrayList<>();
    boolean isWaiting =
        status.shownStage().equals("waiting")
            || (List.of("starting", "running").contains(stage)
                && status.allWorkers().allMatch(worker -> worker.lease() == null)
                && status.nodes().stream()
                    .allMatch(node -> node.devices().isEmpty() || !node.failure().isEmpty()));
    lines.addAll(
        wrapped(
            "search %s: %s"
                .formatted(status.run(), isWaiting ? "waiting for a worker node" : stage),
            style.width()));
    if (status.search() != null) {
      lines.addAll(
          ProgressView.block(
              progress(status, status.search()), null, style)); // same format as nas run
    }
    return lines;
  }

  static Progress progress(ClusterStatus status, Details now) {
    double remaining = now.remainingSeconds();
    return new Progress(
        ShownObjectives.of(now.standing()),
        Duration.ofSeconds((long) now.elapsedSeconds()),
        Double.isNaN(remaining) ? null : Duration.ofSeconds((long) remaining),
        (int) status.allWorkers().count(),
        (int) status.allWorkers().filter(worker -> worker.lease() != null).count(),
        status.nodesOf(status.run()).mapToDouble(NodeRow::tokensPerSecond).sum());
  }

  private static List<String> messages(ClusterStatus status) {
    List<String> lines = new ArrayList<>();
    String message = status.message();
    if (!message.isEmpty()) {
      lines.add(FailureText.withShortHashes(message));
    }
    ClusterStatus.LimitRow limit = status.search() == null ? null : status.search().limit();
    if (limit != null) {
      lines.add(limit.text());
    }
    String failure = status.search() == null ? "" : status.search().lastFailure();
    if (!failure.isEmpty()) {
      lines.add("last failure: " + FailureText.withShortHashes(failure));
    }
    return lines;
  }

  private static List<String> nodes(ClusterStatus status, int width) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(COLUMNS);
    for (NodeRow node : status.nodes()) {
      String name = node.name();
      List<WorkerRow> workers =
          status.allWorkers().filter(worker -> worker.node().equals(name)).toList();
      long tasks = workers.stream().mapToLong(WorkerRow::tasksDone).sum();
      rows.add(
          List.of(
              name,
              node.address(),
              String.join(",", node.roles()),
              state(node),
              String.join(",", node.devices()),
              node.devices().isEmpty() || !node.reachable()
                  ? ""
                  : "%,d".formatted(node.tokensPerSecond()),
              workers.isEmpty() ? "" : "%,d".formatted(tasks),
              work(status, node, workers)));
    }
    List<String> columns = new ArrayList<>(COLUMNS);
    if (!isOfCells(status)
        && status.nodes().stream().allMatch(node -> node.tokensPerSecond() == 0)) {
      columns.remove("TOKENS/S");
    }
    List<String> lines = table(rows, columns);
    for (String column : EXPENDABLE) {
      if (lines.stream().anyMatch(line -> line.length() > width)) {
        columns.remove(column);
        lines = table(rows, columns);
      }
    }
    return lines.stream().map(line -> cut(line, width)).toList();
  }

  private static boolean isOfCells(ClusterStatus status) {
    return status.search() != null && status.search().standing().objectives().main().ofPaper();
  }

  private static String state(NodeRow node) {
    if (!node.reachable()) {
      return "unreachable";
    }
    if (node.draining()) {
      return "draining";
    }
    if (node.failure().startsWith(WorkerStatus.SET_ASIDE)) {
      return "set aside";
    }
    boolean isRejected = node.failure().startsWith(NodeStatus.REJECTED);
    return isRejected ? "refused" : node.member();
  }

  private static String work(ClusterStatus status, NodeRow node, List<WorkerRow> workers) {
    if (!workers.isEmpty()) {
      return workers.stream().map(StatusView::work).collect(Collectors.joining(", "));
    }
    String run = node.run();
    if (run.isEmpty() || !state(node).equals("up") || !node.failure().isEmpty()) {
      return "";
    }
    // the node's workers have not asked for work yet
    return run.equals(status.run()) ? "prepares" : "search " + run;
  }

  private static String work(WorkerRow worker) {
    Leased lease = worker.lease();
    if (lease == null) {
      String reason = worker.idle();
      return reason == null || reason.isEmpty() ? "idle" : "idle: " + reason;
    }
    int attempt = lease.attempt();
    // One-stage has no finalists, but the name of its task says so.
    return "%s %d".formatted(lease.work().replace("train-finalist", "train"), lease.task())
        + (attempt > 1 ? " (attempt %d)".formatted(attempt) : "");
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
