package org.actornas.deploy.command;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.actornas.checkpoint.RunFile;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.cluster.client.ClusterException;
import org.actornas.cluster.client.ClusterStatus;
import org.actornas.deploy.terminal.WaitScreen;
import org.actornas.protocol.trial.Objectives;
import org.actornas.runs.plan.BudgetUse;
import org.actornas.search.text.FailureText;
import org.actornas.search.text.Printable;

/** Prints what goes wrong in an awaited search. Leaves out most repetitions of a reason. */
final class AwaitedFailures {
  private static final int MOST_OF_A_KIND = 3;
  private static final int MOST_KINDS = 10;
  private static final Pattern FOLDER_ON_NODE =
      Pattern.compile("(?<![^\\s(])/\\S*/(?=evaluations/[\\d/]+std(out|err)\\.txt)");

  private final ClusterClient client;
  private final ClusterOptions cluster;
  private final WaitScreen screen;
  private final String run;
  private final Map<String, Integer> kinds = new HashMap<>();
  private final Set<String> said = new HashSet<>();

  /** The lines of a supernet's proposals that were beyond a bound, or gave no result. */
  private final Set<Integer> rejected = new HashSet<>();

  private boolean rejectsProposals;
  private FailedRows known = new FailedRows(0, List.of());
  private List<Object> lastProgress = List.of();
  private String lastLeaseFailure = "";

  /** The answer to {@code GET /api/cells}. */
  record FailedRows(int total, List<FailedRow> cells) {}

  /** A resume may write a line again, so only {@code started} tells two trials apart. */
  record FailedRow(
      int line, long step, String started, String worker, Why result, boolean invalid) {}

  record Why(String failure) {}

  AwaitedFailures(ClusterClient client, ClusterOptions cluster, WaitScreen screen, String run) {
    this.client = client;
    this.cluster = cluster;
    this.screen = screen;
    this.run = run;
  }

  /** Shortens the paths of a trial's output, which exist only on its node. */
  static String withoutNodeFolders(String reason) {
    return FOLDER_ON_NODE.matcher(reason).replaceAll("");
  }

  int failedTrials() {
    return known.total() - rejected.size();
  }

  /** Takes note of the trials that have failed so far, without printing them. */
  void skipTrials() throws InterruptedException {
    known = newest();
  }

  /** Prints the news in a status of this search. */
  void update(ClusterStatus status) throws InterruptedException {
    for (ClusterStatus.NodeRow node : status.nodes()) {
      if (!node.failure().isEmpty()
          && (node.run().isEmpty() || node.run().equals(run))
          && said.add(node.name() + " " + kind(node.failure()))) {
        print("node %s cannot work".formatted(node.name()), node.failure());
      }
    }
    ClusterStatus.Details now = status.search();
    if (now == null) {
      return;
    }
    if (!now.lastFailure().isEmpty() && !now.lastFailure().equals(lastLeaseFailure)) {
      printUnlessFrequent("search " + run, now.lastFailure());
    }
    lastLeaseFailure = now.lastFailure();
    rejectsProposals = now.standing().objectives().span() == Objectives.Span.STAGE;
    // the node ranks the history for each request, and the paper's cells fail without a reason
    List<Object> progress =
        List.of(
            now.epoch(),
            now.phase(),
            now.done(),
            BudgetUse.in(now.standing()).map(BudgetUse::trials));
    if (!progress.equals(lastProgress) && !now.standing().objectives().main().ofPaper()) {
      updateTrials();
    }
    lastProgress = progress;
  }

  /** Prints the trials that have failed since the last call. */
  void updateTrials() throws InterruptedException {
    Set<FailedRow> before = Set.copyOf(known.cells());
    known = newest();
    for (int i = known.cells().size() - 1; i >= 0; i--) {
      FailedRow trial = known.cells().get(i);
      String reason = trial.result().failure();
      boolean isRejected = rejectsProposals && trial.invalid();
      if (isRejected) {
        rejected.add(trial.line());
      }
      if (!before.contains(trial) && !reason.isEmpty()) {
        printUnlessFrequent(
            "trial %d of %s %s on %s"
                .formatted(
                    trial.step(), run, isRejected ? "was rejected" : "failed", trial.worker()),
            reason);
        if (reason.contains(RunFile.evaluation(Path.of(""), trial.step()) + "/")
            && said.add("logs")) {
          screen.print(
              "To see its output: "
                  + cluster.suggestRemote("logs", run, "--trial", Long.toString(trial.step())));
        }
      }
    }
  }

  private FailedRows newest() throws InterruptedException {
    try {
      return client.get(
          "cells",
          List.of(Map.entry("run", run), Map.entry("state", "failed"), Map.entry("order", "desc")),
          FailedRows.class);
    } catch (ClusterException e) {
      return known; // a later request catches up
    }
  }

  private void printUnlessFrequent(String subject, String reason) {
    String kind = kind(reason);
    if ((kinds.size() < MOST_KINDS || kinds.containsKey(kind))
        && kinds.merge(kind, 1, Integer::sum) <= MOST_OF_A_KIND) {
      print(subject, reason);
    } else if (said.add("show")) {
      screen.print(
          "More failures like these are left out. To list all trials: "
              + cluster.suggestRemote("show", run, "--csv"));
    }
  }

  private static String kind(String reason) {
    return withoutNodeFolders(reason).replaceAll("\\d+", "");
  }

  private void print(String subject, String reason) {
    screen.print(
        Printable.of(subject + ": " + FailureText.withShortHashes(withoutNodeFolders(reason))));
  }
}
