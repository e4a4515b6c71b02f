package org.actornas.deploy.terminal;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.actornas.cluster.client.ClusterStatus;
import org.actornas.cluster.client.ClusterStatus.SearchRow;
import org.actornas.protocol.cluster.SearchStage;

/** Shows the open searches of a cluster as a table, in queue order. */
public final class QueueView {
  private static final Set<String> ENDED =
      Arrays.stream(SearchStage.values())
          .filter(stage -> !stage.isOpen())
          .map(SearchStage::label)
          .collect(Collectors.toUnmodifiableSet());

  private QueueView() {}

  /** Whether the stage means that the search has ended or was never submitted. */
  public static boolean isOver(String stage) {
    return ENDED.contains(stage);
  }

  /** Returns the table, and below it what holds up each search; empty if no search is open. */
  public static List<String> lines(ClusterStatus status) {
    List<String> lines = new ArrayList<>(table(status));
    for (SearchRow search : status.searches()) {
      if (!isOver(search.stage()) && !search.message().isEmpty()) {
        lines.add(search.run() + ": " + search.message());
      }
    }
    return lines;
  }

  static List<String> table(ClusterStatus status) {
    List<List<String>> rows = new ArrayList<>();
    rows.add(List.of("SEARCH", "STAGE", "PRIORITY", "WEIGHT", "EPOCH", "NODES", "SUBMITTER"));
    for (SearchRow search : status.searches()) {
      String run = search.run();
      if (!isOver(search.stage())) {
        rows.add(
            List.of(
                run,
                search.shownStage(),
                String.valueOf(search.priority()),
                String.valueOf(search.weight()),
                search.epoch() != null ? search.epoch() + "/" + search.epochs() : "",
                String.valueOf(
                    status.nodesOf(run).filter(node -> node.failure().isEmpty()).count()),
                search.submitter()));
      }
    }
    return rows.size() == 1 ? List.of() : TextTable.lines(rows);
  }
}
