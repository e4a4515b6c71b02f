package org.actornas.deploy.command;

import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.actornas.cluster.client.ClusterClient;
import org.actornas.cluster.client.ClusterException;
import org.actornas.cluster.client.ClusterStatus;
import org.actornas.cluster.client.ClusterStatus.SearchRow;
import org.actornas.deploy.terminal.QueueView;
import org.actornas.deploy.terminal.WaitScreen;
import org.actornas.protocol.cluster.SearchStage;

/** Follows the searches of {@code nas submit --wait} until all have ended. */
final class AwaitedSearches {
  private static final Duration INTERVAL = Duration.ofSeconds(1);

  private final ClusterClient client;
  private final ClusterOptions cluster;
  private final WaitScreen screen;
  private final List<String> open;
  private final Set<ExitCode> ends = EnumSet.noneOf(ExitCode.class);

  AwaitedSearches(
      ClusterClient client, ClusterOptions cluster, WaitScreen screen, List<String> runs) {
    this.client = client;
    this.cluster = cluster;
    this.screen = screen;
    this.open = new ArrayList<>(runs);
  }

  /** Returns the exit code of the worst end, or of the signal that ended the waiting. */
  int follow() throws Exception {
    return Interruption.abortable(this::awaitEnds, () -> open.forEach(this::leave));
  }

  private ExitCode awaitEnds() throws InterruptedException {
    while (!open.isEmpty()) {
      try {
        update(client.status(open.get(0)));
      } catch (ClusterException e) {
        screen.noAnswer(); // the searches outlive a restart of the node and a change of the leader
      }
      if (!open.isEmpty()) {
        Thread.sleep(INTERVAL.toMillis());
      }
    }
    return Stream.of(ExitCode.SEARCH_FAILED, ExitCode.CLUSTER_REJECTED, ExitCode.SEARCH_STOPPED)
        .filter(ends::contains)
        .findFirst()
        .orElse(ExitCode.OK);
  }

  /** Checks all searches each time, because a status lists only the latest ended ones. */
  private void update(ClusterStatus status) {
    for (String run : List.copyOf(open)) {
      Optional<SearchRow> row =
          status.searches().stream().filter(search -> search.run().equals(run)).findFirst();
      if (row.isEmpty() || QueueView.isOver(row.get().stage())) {
        ends.add(row.map(this::report).orElseGet(() -> reportMissing(run)));
        open.remove(run);
      }
    }
    if (open.contains(status.run())) {
      screen.progress(status);
    }
  }

  private ExitCode report(SearchRow search) {
    String run = search.run();
    screen.print("search %s: %s".formatted(run, search.stage()), search.message());
    if (search.stage().equals(SearchStage.FINISHED.label())) {
      screen.print("To download the result: " + cluster.suggest("fetch", run));
      return ExitCode.OK;
    }
    if (search.stage().equals(SearchStage.STOPPED.label())) {
      screen.print(
          "To download any result so far: " + cluster.suggest("fetch", run),
          "To continue the search: " + cluster.suggest("resume", run));
      return ExitCode.SEARCH_STOPPED;
    }
    screen.print("After you have removed the cause: " + cluster.suggest("resume", run));
    return ExitCode.SEARCH_FAILED;
  }

  private ExitCode reportMissing(String run) {
    screen.print(
        "search %s: the cluster no longer lists it. Its folder is gone, or many searches have ended since"
            .formatted(run),
        "To download any result: " + cluster.suggest("fetch", run));
    return ExitCode.CLUSTER_REJECTED;
  }

  private void leave(String run) {
    screen.print(
        "search %s continues on the cluster".formatted(run),
        "To follow it: " + cluster.suggest("top", run),
        "To stop it: " + cluster.suggest("stop", run));
  }
}
